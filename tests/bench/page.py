#!/usr/bin/python3
"""Measures the cost of the page of a run for its coordinator, without viewers and with ten.

./dev bench page [--json FILE] [--dimension 10000] [--agents 4] [--people 10] [--seconds 2] [--repeats 8] [--starts 3]

Two fleets without training run on this machine, one of them without a page. They take turns, and the other one is
stopped. All results are processor time of the coordinator, which depends little on other work of the machine.
- Without viewers, the cost is the ratio of the times per round in successive measurements, forwards and backwards.
- Viewers request the page every two seconds, like a browser. Their cost is measured while the agents are stopped, so
  that no round hides it, and given as a share of 1,000 rounds.
The output has medians and, in brackets, quartiles.
"""
import argparse
import http.client
import json
import os
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import threading
import time

import rounds

ASK_EVERY = 2.0  # seconds, as coordinator/page/web/src/page.ts
SETTLE = 0.3  # seconds that a fleet runs before an arm is measured
VIEWED_SECONDS = 10.0
ARMS = ["none", "unseen"]


class Fleet:
    """A coordinator with agents that vote until end()."""

    def __init__(self, options, page):
        self.build = options.build
        self.folder = tempfile.mkdtemp(prefix="page-", dir=options.build)

        def path(name):
            return os.path.join(self.folder, name)

        job = rounds.JOB.format(outputs=100, inputs=options.dimension // 100 - 1, agents=options.agents,
                                rounds=10**9, durability="snapshot")
        with open(path("job.toml"), "w") as file:
            file.write(job.replace("heartbeat_s = 1", "heartbeat_s = 1, silence_s = 3600"))
        self.control = path("state.control")
        self.page_port = rounds.free_ports() if page else 0
        address = f"tcp://127.0.0.1:{rounds.free_ports()}"
        self.coordinator = rounds.start(
            f"{self.build}/coordinator/signet-coordinator", "run", "--progress", "none", "--log-level", "error",
            "--listen", address, "--state", path("state"), "--export", path("model.safetensors"),
            "--page", f"http://127.0.0.1:{self.page_port}" if page else "", path("job.toml"))
        self.agents = [rounds.start(f"{self.build}/tests/bench/bench_agent", f"agent-{i}", address)
                       for i in range(options.agents)]

    def signal(self, which):
        for process in [self.coordinator, *self.agents]:
            process.send_signal(which)

    def signal_agents(self, which):
        for agent in self.agents:
            agent.send_signal(which)

    def rounds_done(self):
        answer = subprocess.run([f"{self.build}/cli/signet", "status", "--json", "--control", self.control],
                                stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True, check=False)
        return json.loads(answer.stdout)["round"] if answer.returncode == 0 else 0

    def await_rounds(self):
        end = time.monotonic() + 60
        while self.rounds_done() < 100:
            if self.coordinator.poll() is not None or time.monotonic() > end:
                sys.exit("the fleet does not complete rounds")
            time.sleep(0.05)

    def processor_time(self):
        """Processor time of all threads in seconds."""
        total = 0
        tasks = f"/proc/{self.coordinator.pid}/task"
        for task in os.listdir(tasks):
            with open(f"{tasks}/{task}/schedstat") as file:
                total += int(file.read().split()[0])
        return total / 1e9

    def end(self):
        self.signal(signal.SIGCONT)
        for process in [*self.agents, self.coordinator]:
            process.kill()
            process.wait()
        shutil.rmtree(self.folder)


class People:
    """Viewers that request the page while `looking` is set."""

    def __init__(self, port, count):
        self.port = port
        self.looking = threading.Event()
        self.answers = 0
        for i in range(count):
            threading.Thread(target=self.look, args=(i * ASK_EVERY / count,), daemon=True).start()

    def look(self, first):
        while True:
            self.looking.wait()
            time.sleep(first)
            connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=10)
            try:
                while self.looking.is_set():
                    connection.request("GET", "/data/run", headers={"Accept-Encoding": "gzip"})
                    answer = connection.getresponse()
                    if answer.status == 200 and answer.read():
                        self.answers += 1
                    time.sleep(ASK_EVERY)
            except OSError:
                time.sleep(0.1)  # the fleet has ended, or was stopped for long
            finally:
                connection.close()


def take(fleet, seconds):
    """Returns the processor time per round, and the rounds per second."""
    time.sleep(SETTLE)
    done, used, begun = fleet.rounds_done(), fleet.processor_time(), time.monotonic()
    time.sleep(seconds)
    done, used, took = (fleet.rounds_done() - done, fleet.processor_time() - used, time.monotonic() - begun)
    return used / max(done, 1), done / took


def seconds_of_viewers(fleet, people):
    """Returns the processor time that the viewers cost in a second."""
    fleet.signal(signal.SIGCONT)
    fleet.signal_agents(signal.SIGSTOP)
    time.sleep(SETTLE)
    used = []
    for looking in (False, True):
        if looking:
            people.looking.set()
            time.sleep(ASK_EVERY)  # until all have requested the page
        before = fleet.processor_time()
        time.sleep(VIEWED_SECONDS)
        used.append((fleet.processor_time() - before) / VIEWED_SECONDS)
    people.looking.clear()
    return used[1] - used[0]


def measure(options, pairs, viewed):
    """Appends the figures of each pair of arms, and what viewers cost as a share of 1,000 rounds."""
    plain, shown = Fleet(options, False), Fleet(options, True)
    people = People(shown.page_port, options.people)
    try:
        for fleet in [plain, shown]:
            fleet.await_rounds()
            fleet.signal(signal.SIGSTOP)
        for _ in range(options.repeats):
            pair = {arm: [] for arm in ARMS}
            for arm in [*ARMS, *reversed(ARMS)]:
                fleet = plain if arm == "none" else shown
                fleet.signal(signal.SIGCONT)
                pair[arm].append(take(fleet, options.seconds))
                fleet.signal(signal.SIGSTOP)
            pairs.append({arm: [statistics.mean(column) for column in zip(*both)] for arm, both in pair.items()})
        round_time = statistics.median(pair["unseen"][0] for pair in pairs)
        viewed.append(seconds_of_viewers(shown, people) / (1000 * round_time))
    finally:
        for fleet in [plain, shown]:
            fleet.end()
    if people.answers == 0:
        sys.exit("no viewer received the page")


def spread(values):
    low, middle, high = statistics.quantiles(values, n=4) if len(values) > 1 else 3 * values
    return {"median": middle, "low": low, "high": high}


def figures_of(pairs, viewed):
    return {
        "unseen_cost": spread([pair["unseen"][0] / pair["none"][0] - 1 for pair in pairs]),
        "viewers_cost_at_1000_rounds": spread(viewed),
        "rounds_per_second": {arm: statistics.median(pair[arm][1] for pair in pairs) for arm in ARMS},
        "microseconds_per_round": {arm: 1e6 * statistics.median(pair[arm][0] for pair in pairs) for arm in ARMS},
    }


def percent(figure):
    return f"{100 * figure['median']:+.2f} % ({100 * figure['low']:+.2f} to {100 * figure['high']:+.2f})"


def main():
    parser = argparse.ArgumentParser(prog="./dev bench page")
    parser.add_argument("--build", required=True, help="build folder (./dev fills it in)")
    parser.add_argument("--json", metavar="FILE")
    parser.add_argument("--dimension", type=int, default=10_000)
    parser.add_argument("--agents", type=int, default=4)
    parser.add_argument("--people", type=int, default=10)
    parser.add_argument("--seconds", type=float, default=ASK_EVERY)
    parser.add_argument("--repeats", type=int, default=8, help="of all arms, with the same processes")
    parser.add_argument("--starts", type=int, default=3, help="of the processes")
    options = parser.parse_args()
    pairs, viewed = [], []
    for _ in range(options.starts):
        measure(options, pairs, viewed)
    figures = figures_of(pairs, viewed)
    for arm, text in [("none", "no page"), ("unseen", "no viewers")]:
        print(f"{text:<16} {figures['microseconds_per_round'][arm]:>8.1f} us of the coordinator's processor a round, "
              f"{figures['rounds_per_second'][arm]:>7.0f} rounds/s")
    print(f"cost without viewers: {percent(figures['unseen_cost'])}")
    print(f"cost of {options.people} viewers at 1,000 rounds/s: {percent(figures['viewers_cost_at_1000_rounds'])}")
    if options.json:
        with open(options.json, "w") as file:
            json.dump(figures, file, indent=2)


if __name__ == "__main__":
    main()
