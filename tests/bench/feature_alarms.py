"""The uses of features.py on the way of an alarm: the board's service, the laptop's lists, and the answer."""
from __future__ import annotations

import functools
import json
import shutil
import tempfile
import urllib.request
from pathlib import Path

from daemons import Daemon
from feature_bench import Bench, own_time_s
from feature_fleet import Build, Cost, TimedFleet, processor_s, time_when_idle
from own_fleet import wait_for
from ports import free_ports

ALARM_ROWS = "start fleet view view-again board board-json".split()


def time_following(bench: Bench, name: str, model: Path, log: Path, limit: tuple[float, str], *options: str) -> None:
    """The prediction service begins with a tenth of the log, and then gets the rest at once."""
    def measure(build: Build) -> list[Cost]:
        with tempfile.TemporaryDirectory(dir=bench.folder) as scratch:
            folder, text = Path(scratch), log.read_bytes()
            cut = text.index(b"\n", len(text) // 10) + 1
            (folder / "log.csv").write_bytes(text[:cut])
            (folder / "agent.toml").write_text('name = "board"\ndata.path = "log.csv"\n')
            (folder / "live").mkdir()
            shutil.copy(model, folder / "model.job.safetensors")
            service = Daemon([f"{build.programs[0]}/signet-agent", "predict", "model.job.safetensors", "--config",
                              "agent.toml", *options], folder, folder / "output")
            try:
                wait_for(lambda: "waiting for new samples" in service.text() or not service.runs(), "the service")
                assert service.runs(), service.text()
                time_when_idle(service.pid)
                with (folder / "log.csv").open("ab") as file:
                    file.write(text[cut:])
                return [Cost(time_when_idle(service.pid))]
            finally:
                service.stop()

    if bench.wants(name):
        bench.report(name, bench.least(measure, bench.builds_with("alarms") if options else ())[0], *limit)


def time_watching(bench: Bench, name: str, kind: str, job: str, limit: tuple[float, str]) -> None:
    """The start of the agent's watcher with the board's first model."""
    def watch(fleet: TimedFleet) -> list[Cost]:
        fleet.night()
        return [Cost(fleet.watcher_s())]

    if bench.wants(name):
        costs = bench.least(lambda build: bench.board(build, kind, job, watch), bench.builds_with("upgrade"))
        bench.report(name, costs[0], *limit)


def time_backtest(bench: Bench, task: str, kind: str, limit: tuple[float, str]) -> None:
    """It trains on the first half of the log, and draws the second."""
    lines = bench.data(kind).read_text().splitlines()
    words = ["signet", "simulate", f"{task}.toml", "--data", str(bench.data(kind)), "--agents", "2", "--threads", "1",
             "--rounds", "100", "--plot", "plot.svg", "--test-from", lines[len(lines) // 2].split(",")[0]]
    if bench.wants(f"backtest/{task}"):
        costs = bench.least(lambda build: [build.run(bench.folder, *words)], bench.builds_with("upgrade"))
        bench.report(f"backtest/{task}", [Cost(cost.seconds) for cost in costs[0]], *limit)


def time_marking(bench: Bench, kind: str) -> None:
    """The agent's check of a mark from the laptop."""
    def mark(fleet: TimedFleet) -> list[Cost]:
        agent = fleet.agents["board"].pid
        before = time_when_idle(agent)
        fleet.signet("label", "board", "2024-01-01 01:00", "2024-01-01 02:00", "jam")
        wait_for(lambda: '"taken"' in fleet.signet("label", "board", "--json"), "the board to take the mark")
        return [Cost(processor_s(agent) - before)]

    costs = bench.least(lambda build: bench.board(build, kind, "", mark), bench.builds_with("label"))
    bench.report(f"mark/{kind}", costs[0], bench.read_s(kind), "pandas")


def time_alarms(bench: Bench, _: str) -> None:
    """A thousand boards at size 1, each with 1,500 alarms and 200 marks. A row has the times of the command and of the
    coordinator. The peer is Python, which parses the JSON of the alarms that the row counts."""
    folder, boards = bench.folder / "alarms", round(1000 * bench.size)
    folder.mkdir()
    bench.builds[0].run(folder, bench.builds[0].folder / "tests/bench/bench_alarm_books", str(boards))

    def measure(build: Build) -> list[Cost]:
        page = f"http://127.0.0.1:{free_ports()}"
        coordinator = Daemon([f"{build.programs[1]}/signet-coordinator", "serve", "--page", page, "--listen",
                              f"tcp://127.0.0.1:{free_ports()}"], folder, folder / "log")

        def cost_of(*words: str) -> Cost:
            """Without words, that of the page's view."""
            before = processor_s(coordinator.pid)
            if not words:
                with urllib.request.urlopen(page + "/data/alarms") as answer:
                    answer.read()
            own = build.run(folder, "signet", "alarms", *words, "--timeout-s", "60").seconds if words else 0
            return Cost(own + processor_s(coordinator.pid) - before)

        try:
            wait_for(lambda: "ready to begin a run" in coordinator.text(), "the coordinator")
            return [Cost(processor_s(coordinator.pid)), cost_of("--days", "7"), cost_of(), cost_of(),
                    cost_of("board-1"), cost_of("board-1", "--json")]
        finally:
            coordinator.stop()

    costs = bench.least(measure, bench.builds_with("alarms"))
    board_s = own_time_s(functools.partial(json.loads, (folder / "output").read_text()))
    for name, cost in zip(ALARM_ROWS, costs):
        bench.report(f"alarms/{name}", cost, board_s * (1 if name.startswith("board") else boards), "Python's JSON")
