"""Dated tables, replayed night by night with real daemons. The models in use are scored on the rows that follow.

FOLDER holds the sets that histories.py names. An error is a mean absolute error, or one minus the balanced accuracy.
The fifth night is also repeated with spoiled logs. Those models are scored on the clean rows, as if the owner had
corrected the log in the morning. Finished histories are kept in build/paper/replay, by the digest of the programs."""

import argparse
import hashlib
import io
import json
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import numpy as np
import pandas as pd

import output
from histories import HISTORIES, NIGHTS, SPOILS, History, read_logs, spoiled
from served_fleet import serving
from study import add_seeds, seeds_of

SPOILED_NIGHT = 5
ROUNDS_MAX = 1500
PROGRAMS = ["cli/signet", "coordinator/signet-coordinator", "agent/signet-agent"]
Logs = dict[str, pd.DataFrame]


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("folder", metavar="FOLDER", help="the sets; see tools/paper/histories.py")
    parser.add_argument("histories", nargs="*", metavar="HISTORY", help=f"some of {', '.join(HISTORIES)} (all)")
    parser.add_argument("--beside", metavar="BUILD", help="compare with the programs in this build folder")
    parser.set_defaults(quick=False)
    add_seeds(parser, usual=2)


def write_logs(logs: Logs, work: Path) -> dict[str, Path]:
    (work / "logs").mkdir(parents=True, exist_ok=True)
    for name, log in logs.items():
        log.to_csv(work / "logs" / f"{name}.csv", index=False)
    return {name: work / "logs" / f"{name}.csv" for name in logs}


def write_job(binaries: Path, history: History, work: Path) -> None:
    command: list = [binaries / "cli/signet", "init", work / "logs", history.option, history.column, "--name", "replay"]
    job = subprocess.check_output(command + ["--ahead", history.ahead] * bool(history.ahead), text=True,
                                  stderr=subprocess.DEVNULL)
    job = re.sub(r"stop.rounds = (\d+)", lambda found: f"stop.rounds = {min(int(found[1]), ROUNDS_MAX)}", job)
    balance = 'balance_classes = "yes"\n' * history.balances
    (work / "job.toml").write_text(job.replace("[training]\n", f"[training]\n{balance}"))


def error_of(binaries: Path, history: History, model: Path, log: pd.DataFrame, night: int) -> float:
    """On the rows after `night`. A forecast also reads the earlier rows, as it does on a board."""
    begin = history.rows(night)
    log = log[:begin + history.scored]
    text = subprocess.run([binaries / "cli/signet", "predict", model, "-"], input=log.to_csv(index=False), text=True,
                          capture_output=True, check=True).stdout
    answers, truth = pd.read_csv(io.StringIO(text)), log[history.column]
    if "line" in answers:
        answers.index = answers["line"] - 2  # the header is line 1
    if history.ahead:
        times = pd.to_datetime(log.iloc[:, 0])
        truth = (times + pd.Timedelta(history.ahead)).map(truth.set_axis(times).groupby(level=0).last())
    answer = answers["class" if history.option == "--label" else history.column]
    pairs = pd.DataFrame({"truth": truth, "answer": answer}).loc[begin:].dropna()
    if history.option == "--label":
        return float((pairs.truth != pairs.answer).groupby(pairs.truth).mean().mean())
    return float(np.abs(pairs.truth - pairs.answer).mean())


def play_night(binaries: Path, history: History, whole: Logs, night: int, spoil: str, seed: int, work: Path) -> dict:
    logs = {name: log[:history.rows(night)] for name, log in whole.items()}
    for name in list(logs)[:len(logs) if spoil.startswith("all") else bool(spoil)]:
        logs[name] = spoiled(logs[name], history, spoil)
    files = write_logs(logs, work)
    if night == 1:
        write_job(binaries, history, work)
    with serving(binaries, files, work) as fleet:
        run = fleet.train(work / "job.toml", "--seed", str(seed), "--agents", str(len(logs)), may_fail=bool(spoil))
        models = {board["name"]: board["models"][0] for board in fleet.ask("models")["boards"]}
        health = fleet.ask("status")["jobs"][0]
    boards = [{"name": name, "error": error_of(binaries, history, fleet.model_of(name), log, night),
               "is_fresh": models[name]["id"] == run["id"], "reason": models[name]["reason"],
               "is_held": models[name]["check"] == "worse_night"}
              for name, log in whole.items()]
    return {"night": night, "spoil": spoil, "good": run["good"], "model": Path(run["result_model"]).name,
            "healthy": health["healthy"], "health": health["text"], "boards": boards}


def play(binaries: Path, name: str, seed: int, options: argparse.Namespace) -> list[dict]:
    """The clean and the spoiled nights of one history."""
    digest = hashlib.sha256(b"".join((binaries / program).read_bytes() for program in PROGRAMS)).hexdigest()
    kept = Path(options.out, "replay", digest[:16], f"{name}-{seed}.json")
    if kept.exists():
        return json.loads(kept.read_text())
    history, nights = HISTORIES[name], []
    whole = read_logs(history, Path(options.folder))
    with tempfile.TemporaryDirectory() as temporary:
        work, copy = Path(temporary, "fleet"), Path(temporary, "copy")
        for night in range(1, NIGHTS + 1):
            for spoil in SPOILS * (night == SPOILED_NIGHT):
                shutil.copytree(work, copy, symlinks=True)
                nights.append(play_night(binaries, history, whole, night, spoil, seed, copy))
                shutil.rmtree(copy)
            nights.append(play_night(binaries, history, whole, night, "", seed, work))
    output.write_json(str(kept), nights)
    print(f"{name}, seed {seed}: played with {binaries}", file=sys.stderr)
    return nights


def sum_of(boards: list[dict]) -> float:
    """At least a hundredth, because a classifier may be perfect on the rows of one night."""
    return max(0.01, sum(board["error"] for board in boards))


def figures_of(plays: list[list[dict]]) -> dict:
    """A spoiled night counts as worse if the boards that were spoiled, or the others, are so together."""
    clean = [night for nights in plays for night in nights if not night["spoil"]]
    ratios = []
    for nights in plays:
        usual = next(one for one in nights if one["night"] == SPOILED_NIGHT and not one["spoil"])["boards"]
        for night in (one for one in nights if one["spoil"]):
            parts = [slice(None)] if night["spoil"].startswith("all") else [slice(1), slice(1, None)]
            ratios.append(max(sum_of(night["boards"][part]) / sum_of(usual[part]) for part in parts))
    return {"error": statistics.mean(board["error"] for night in clean for board in night["boards"]),
            "fresh": statistics.mean(board["is_fresh"] for night in clean if night["night"] > 1
                                     for board in night["boards"]),
            "held": sum(board["is_held"] for night in clean for board in night["boards"]),
            "attention": sum(not night["healthy"] for night in clean), "clean": len(clean), "spoiled": len(ratios),
            "worse": sum(ratio > 1.5 for ratio in ratios), "disasters": sum(ratio > 100 for ratio in ratios)}


def table_of(plays: list[dict[str, list[list[dict]]]]) -> str:
    """`plays` has those of this build, and then those of --beside, whose figures stand in brackets."""
    def row(name: str, error: str, figures: list[dict], ratio: float) -> list[str]:
        cells = ["{fresh:.0%}", "{held}", "{attention}", "{worse}", "{disasters}"]
        return [name, error, *[f"{ratio:.3f}"] * (len(plays) > 1),
                *(cell.format(**figures[0]) + "".join(f" ({cell.format(**one)})" for one in figures[1:])
                  for cell in cells)]

    by_history = {name: [figures_of(build[name]) for build in plays] for name in plays[0]}
    ratios = {name: figures[0]["error"] / figures[-1]["error"] for name, figures in by_history.items()}
    total = [figures_of([nights for history in build.values() for nights in history]) for build in plays]
    return output.table(
        ["history", "error", *["ratio"] * (len(plays) > 1), "fresh models", "held on clean nights",
         f"of {total[0]['clean']} clean nights: attention", f"of {total[0]['spoiled']} spoiled: 1.5 times worse",
         "100 times"],
        [row(name, f"{figures[0]['error']:.4g}", figures, ratios[name]) for name, figures in by_history.items()] +
        [row("all", "", total, statistics.geometric_mean(ratios.values()))])


def run(options: argparse.Namespace) -> tuple[str, dict, list[str]]:
    names = options.histories or list(HISTORIES)
    if unknown := set(names) - set(HISTORIES):
        output.fail(f"there is no history {min(unknown)}; there are {', '.join(HISTORIES)}")
    builds = [Path(build).resolve() for build in (options.binaries, options.beside) if build]
    with ThreadPoolExecutor(options.processes) as pool:
        started = [{name: [pool.submit(play, build, name, seed, options) for seed in seeds_of(options)]
                    for name in names} for build in builds]
        try:
            plays = [{name: [one.result() for one in seeds] for name, seeds in build.items()} for build in started]
        except FileNotFoundError as error:
            output.fail(str(error))
    text, data = table_of(plays), dict(zip(("histories", "beside"), plays))
    output.write_study(options.out, "replay", text, data)
    return text, data, []
