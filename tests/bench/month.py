#!/usr/bin/python3
"""Measures what a month of nightly training costs one board: all its IP packets, in both directions.

    sudo ./dev bench month                                        the job of `signet init --metered`
    sudo ./dev bench month --init '--forecast kw --ahead 6h'      the default job

The board is in a network namespace of its own, behind a link like that of a modem. It joins with a plain token, and its
name server knows no name. Three more boards run beside the coordinator. Nothing has a route to the real network.

Each kind of traffic is measured once, which takes about half an hour, and is then multiplied by its number in 30 days.
The two rare kinds are provoked: a new name causes a hello, and a new address an attempt at all addresses. Meanwhile, a
second fleet of the same kind has a board that waits for a run to begin, and is then revoked."""

import argparse
import dataclasses
import datetime
import json
import math
import random
import shlex
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable
from pathlib import Path

HOUR_S, DAY_S, NIGHTS, LAPTOP_ON_S = 3600, 86400, 30, 7200
ALL_ADDRESSES_S = 5400  # kAllRoutesEvery in core/platform/net/dialler.cpp
REVOKED_ATTEMPTS = 730  # one an hour, after shorter pauses; see tests/agent/session/month_test.cpp
LAPTOP, BOARD, NAME_SERVER = ["198.51.100.10", "198.51.100.11"], "192.0.2.2", "203.0.113.53"


@dataclasses.dataclass
class Costs:
    """Bytes, unless the name ends in _s."""

    night: int = 0
    night_after_sleep: int = 0  # with the connection, and a wait of half a pause for the other boards
    heartbeat: int = 0
    heartbeat_s: float = 0
    hello: int = 0  # with the answers, and the first heartbeat
    falling_asleep: int = 0  # until the pauses no longer grow
    falling_asleep_s: float = 0
    attempt: int = 0
    pause_s: float = 0
    all_addresses: int = 0
    waiting_heartbeat: int = 0  # with its answer
    waiting_heartbeat_s: float = 0
    denied_attempt: int = 0

    def idle(self, seconds: float) -> float:
        """With one hello, as a board says once a day, or after each run."""
        return self.hello + seconds / self.heartbeat_s * self.heartbeat

    def month_always_on(self) -> float:
        return NIGHTS * (self.night + self.idle(DAY_S))

    def month_with_laptop(self) -> float:
        away_s = DAY_S - LAPTOP_ON_S
        attempts = (away_s - self.falling_asleep_s) / self.pause_s * self.attempt
        # Falling asleep includes one look-up of the names, as many as a board makes in a day.
        asleep = self.falling_asleep + attempts + away_s / ALL_ADDRESSES_S * (len(LAPTOP) - 1) * self.attempt
        return NIGHTS * (self.night_after_sleep + self.idle(LAPTOP_ON_S) + asleep)

    def month_waiting(self) -> float:
        return NIGHTS * DAY_S / self.waiting_heartbeat_s * self.waiting_heartbeat

    def month_revoked(self) -> float:
        """At most, because not each attempt is one at all addresses of the laptop."""
        return REVOKED_ATTEMPTS * len(LAPTOP) * self.denied_attempt + NIGHTS * self.all_addresses


def write_logs(folder: Path) -> None:
    """Half a year of hourly power and temperature in four homes."""
    folder.mkdir()
    for home in range(4):
        chance, start = random.Random(home), datetime.datetime(2025, 1, 1)
        with open(folder / f"home-{home}.csv", "w", encoding="ascii") as log:
            log.write("time,kw,celsius\n")
            for hour in range(180 * 24):
                celsius = 12 + 6 * math.sin((hour - 9) * math.tau / 24) + 4 * math.sin(hour / 100)
                kw = 1.5 + math.sin((hour + home) * math.tau / 12) / 2 - celsius / 30 + chance.expovariate(4)
                log.write(f"{start + datetime.timedelta(hours=hour)},{kw:.2f},{celsius:.1f}\n")


def deny_all_names(server: socket.socket) -> None:
    """Answers NXDOMAIN, with an SOA record as long as that of the root zone (RFC 2308)."""
    zone = (b"\x1e" + b"x" * 30 + b"\0") + (b"\x0a" + b"x" * 10 + b"\0") + bytes(20)
    record = b"\0" + struct.pack("!HHIH", 6, 1, HOUR_S, len(zone)) + zone
    while True:
        query, client = server.recvfrom(512)
        question = query[12:query.index(b"\0", 12) + 5]
        server.sendto(query[:2] + struct.pack("!5H", 0x8183, 1, 0, 1, 0) + question + record, client)


def wait_for(what: str, condition: Callable[[], bool], limit_s: float = 600) -> None:
    end = time.monotonic() + limit_s
    while not condition():
        if time.monotonic() > end:
            sys.exit(f"waited in vain for {what}")
        time.sleep(0.25)


class Fleet:
    """This process has the laptop's network."""

    def __init__(self, build: Path, folder: Path) -> None:
        self.folder = folder
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        programs = [str(build / part) for part in ("agent", "coordinator", "cli")]
        self.environment = {"PATH": ":".join([*programs, "/usr/sbin:/usr/bin:/sbin:/bin"]), "HOME": str(folder)}
        self.on_board: list[str] = []
        self.others: list[str] = []

    def run(self, *words: str) -> str:
        done = subprocess.run(words, cwd=self.folder, env=self.environment, text=True, capture_output=True)
        if done.returncode != 0:
            sys.exit(f"{' '.join(words[:2])}: exit code {done.returncode}\n{done.stdout}{done.stderr}")
        return done.stdout

    def start(self, name: str, *words: str) -> None:
        with open(self.folder / f"{name}.log", "ab") as log:
            self.processes[name] = subprocess.Popen(words, cwd=self.folder, env=self.environment, stdout=log,
                                                    stderr=log, stdin=subprocess.DEVNULL)

    def stop(self, name: str) -> None:
        process = self.processes.pop(name)
        process.kill()
        process.wait()

    def lay_link(self) -> None:
        self.start("holder", "unshare", "--net", "--mount", "sleep", "infinity")
        holder = self.processes["holder"].pid
        wait_for("the board's namespace", lambda: Path(f"/proc/{holder}/comm").read_text() == "sleep\n")
        self.on_board = ["nsenter", f"--target={holder}", "--net", "--mount", "env", f"--chdir={self.folder}"]
        socket.sethostname("laptop")
        # Without ARP, both ends need the same address. Without offloading, each packet is counted.
        end = "address 02:00:00:00:00:01 gso_max_segs 1"
        self.run(*f"ip link add name modem {end} type veth peer name modem {end} netns {holder}".split())
        on_laptop: list[str] = []
        for place, address in ((self.on_board, f"{BOARD} dev modem"), (on_laptop, f"{NAME_SERVER} dev lo")):
            for command in ("link set lo up", "link set modem arp off up", f"address add {address}"):
                self.run(*place, "ip", *command.split())
        self.run(*self.on_board, *"ip route add default dev modem".split())
        self.set_addresses("add")
        for name, text in (("resolv.conf", f"nameserver {NAME_SERVER}\n"), ("nsswitch.conf", "hosts: dns\n")):
            (self.folder / name).write_text(text)
            self.run(*self.on_board, "mount", "--bind", name, f"/etc/{name}")
        server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        server.bind((NAME_SERVER, 53))
        threading.Thread(target=deny_all_names, args=(server,), daemon=True).start()

    def set_addresses(self, verb: str) -> None:
        for address in LAPTOP:
            self.run("ip", "address", verb, address, "dev", "modem")
        self.run("ip", "route", "replace", BOARD, "dev", "modem")

    def bytes_so_far(self) -> int:
        lines = Path(f"/proc/{self.processes['holder'].pid}/net/netstat").read_text().splitlines()
        names, values = (line.split() for line in lines if line.startswith("IpExt:"))
        counters = dict(zip(names, values))
        return int(counters["InOctets"]) + int(counters["OutOctets"])

    def next_burst(self, quiet_s: float = 5) -> tuple[float, int]:
        """The start and the bytes of the next packets, up to a silence of `quiet_s`."""
        before = self.bytes_so_far()
        wait_for("a packet", lambda: self.bytes_so_far() > before)
        start = time.monotonic()
        return start, self.settle(quiet_s) - before

    def settle(self, quiet_s: float = 5) -> int:
        count, since = self.bytes_so_far(), time.monotonic()
        while time.monotonic() < since + quiet_s:
            time.sleep(0.25)
            if self.bytes_so_far() != count:
                count, since = self.bytes_so_far(), time.monotonic()
        return count

    def connected(self) -> int:
        return sum(board["connected"] for board in json.loads(self.run("signet", "models", "--json"))["boards"])

    def start_agent(self, name: str, place: list[str]) -> None:
        self.start(name, *place, "env", f"--chdir={name}", "signet-agent", "serve", "--config", "agent.toml")

    def enrol(self, logs: list[Path]) -> None:
        """The first log is that of the measured board."""
        self.start("coordinator", "signet-coordinator", "serve", "--listen", "tcp://0.0.0.0:7300", "--page", "")
        wait_for("the coordinator", lambda: "ready to begin" in (self.folder / "coordinator.log").read_text())
        self.others = [f"other-{number}" for number in range(1, len(logs))]
        for name, log in zip(["board", *self.others], logs):
            place, address = (self.on_board, []) if name == "board" else ([], ["--address", "tcp://127.0.0.1:7300"])
            token = json.loads(self.run("signet", "token", "--name", name, "--json", *address))["token"]
            (self.folder / name).mkdir()
            self.run(*place, "signet-agent", "join", token, "--config", f"{self.folder / name}/agent.toml",
                     "--no-start", "--data", str(log))
            self.start_agent(name, place)
        wait_for("the boards", lambda: self.connected() == len(logs))

    def train(self, others_come_after_s: float = 0) -> None:
        for name in self.others if others_come_after_s else []:
            self.stop(name)
        self.start("start", "signet", "start", "job.toml", "--wait")
        time.sleep(others_come_after_s)
        for name in self.others if others_come_after_s else []:
            self.start_agent(name, [])
        if self.processes.pop("start").wait() != 0:
            sys.exit((self.folder / "start.log").read_text())
        if absent := json.loads(self.run("signet", "status", "--json"))["jobs"][0]["absent"]:
            sys.exit(f"the run lacked {absent}")


def measure_awake(fleet: Fleet, costs: Costs) -> None:
    fleet.train()  # The first night differs, because no board has a model.
    before = fleet.settle()
    fleet.train()
    costs.night = fleet.settle() - before
    first, costs.heartbeat = fleet.next_burst()
    costs.heartbeat_s = round(fleet.next_burst()[0] - first)
    before = fleet.bytes_so_far()
    fleet.run("signet", "rename", "board", "far-board")
    costs.hello = fleet.settle() - before + costs.heartbeat


def measure_asleep(fleet: Fleet, costs: Costs) -> None:
    """Follows a hello, so that the next heartbeat comes soon."""
    fleet.processes["coordinator"].send_signal(signal.SIGSTOP)
    fleet.set_addresses("delete")
    asleep, before = time.monotonic(), fleet.bytes_so_far()
    starts = [fleet.next_burst()[0] for _ in range(2)]
    while costs.pause_s < 100 or abs(starts[-1] - starts[-2] - costs.pause_s) > 2:
        costs.pause_s = starts[-1] - starts[-2]
        start, costs.attempt = fleet.next_burst()
        starts.append(start)
    costs.falling_asleep, costs.falling_asleep_s = fleet.bytes_so_far() - before, round(starts[-1] - asleep)
    costs.pause_s = round(costs.pause_s)
    before = fleet.bytes_so_far()
    fleet.run(*fleet.on_board, *"ip address add 192.0.2.3 dev modem".split())
    costs.all_addresses = fleet.settle() - before
    before = fleet.bytes_so_far()
    fleet.set_addresses("add")
    fleet.processes["coordinator"].send_signal(signal.SIGCONT)
    fleet.train(others_come_after_s=costs.pause_s / 2)
    costs.night_after_sleep = fleet.settle() - before


def measure_trouble(fleet: Fleet, costs: Costs) -> None:
    for name in fleet.others:
        fleet.stop(name)
    fleet.run("signet", "start", "job.toml")
    fleet.settle(30)
    first, costs.waiting_heartbeat = fleet.next_burst()
    costs.waiting_heartbeat_s = round(fleet.next_burst()[0] - first)
    fleet.run("signet", "revoke", "board")
    fleet.settle(30)
    costs.denied_attempt = fleet.next_burst()[1]


def measure(options: argparse.Namespace) -> Costs:
    """Measures one part, in a network of its own."""
    costs = Costs()
    with tempfile.TemporaryDirectory() as temporary:
        fleet = Fleet(options.build.resolve(), Path(temporary))
        logs = options.logs.resolve() if options.logs else fleet.folder / "logs"
        try:
            if not options.logs:
                write_logs(logs)
            (fleet.folder / "job.toml").write_text(fleet.run("signet", "init", str(logs), *shlex.split(options.init)))
            fleet.lay_link()
            fleet.enrol(sorted(logs.iterdir()))
            if options.part == "trouble":
                measure_trouble(fleet, costs)
                return costs
            measure_awake(fleet, costs)
            log = (fleet.folder / "coordinator.log").read_text().splitlines()
            print(*(line for line in log if " parameters, " in line), sep="\n", file=sys.stderr, flush=True)
            measure_asleep(fleet, costs)
        finally:
            for name in list(fleet.processes):
                fleet.stop(name)
    return costs


def measure_both_parts() -> Costs:
    parts = [subprocess.Popen(["unshare", "--net", "--uts", sys.executable, "-B", *sys.argv, "--part", part],
                              stdout=subprocess.PIPE) for part in ("nights", "trouble")]
    try:
        answers = [part.communicate()[0] for part in parts]
    finally:
        for part in parts:
            part.terminate()
    if any(part.returncode != 0 for part in parts):
        sys.exit(1)
    return Costs(**{name: value for answer in answers for name, value in json.loads(answer).items() if value})


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--build", type=Path, required=True, help="the build folder")
    parser.add_argument("--init", default="--forecast kw --ahead 6h --metered", help="options of `signet init`")
    parser.add_argument("--logs", type=Path, help="a folder with one log for each board, instead of made-up ones")
    parser.add_argument("--json", type=Path, help="also write the results to this file")
    parser.add_argument("--part", choices=["nights", "trouble"], help=argparse.SUPPRESS)
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))
    if options.part:
        print(json.dumps(dataclasses.asdict(measure(options))))
        return
    costs = measure_both_parts()
    results = {**dataclasses.asdict(costs), "month_always_on": round(costs.month_always_on()),
               "month_with_laptop": round(costs.month_with_laptop()), "month_waiting": round(costs.month_waiting()),
               "month_revoked": round(costs.month_revoked())}
    for name, value in results.items():
        print(f"{name:20} {value:>12,}")
    print(f"A month costs {costs.month_always_on() / 1e6:.1f} MB if the coordinator is always on, and "
          f"{costs.month_with_laptop() / 1e6:.1f} MB if it is on for two hours a day.")
    print(f"It costs {costs.month_waiting() / 1e6:.1f} MB if the board waits for a run to begin, and "
          f"{costs.month_revoked() / 1e6:.1f} MB if it is revoked.")
    if options.json:
        options.json.write_text(json.dumps(results) + "\n")


if __name__ == "__main__":
    main()
