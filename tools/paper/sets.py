"""The jobs of `signet init` on real data, each trained by a coordinator and one agent for each board.

The figures are those of the models that the boards use after `signet start --wait`. If a run offers nothing, its
model is deployed, and the table says so.

--data is a folder with a folder for each set. That holds boards/ with a table for each board, and test/ with later rows
of the same boards under the same names, or else unseen/ with tables of other boards. The column "truth" of those tables
has the answer for the sample that ends in its row. reference.json has "init" (the options), "metric" (a key of
METRICS), "target" (the predicted column), "positive" (the class for average_precision), and "references":
{"test" or "unseen": {"trivial: METHOD" or "alone: METHOD" or "pooled: METHOD": [mean over the boards, ...]}}.
The metrics need scikit-learn."""

import argparse
import csv
import gzip
import json
import subprocess
import sys
import tempfile
import tomllib
from pathlib import Path
from typing import NamedTuple

import output
from served_fleet import serving
from study import add_seeds, seeds_of

# name: function of sklearn.metrics, column of `signet predict`
METRICS = {
    "accuracy": ("accuracy_score", "class"),
    "macro_f1": ("f1_score", "class"),
    "balanced_accuracy": ("balanced_accuracy_score", "class"),
    "average_precision": ("average_precision_score", "p_{positive}"),
    "roc_auc": ("roc_auc_score", "score"),
    "mae": ("mean_absolute_error", "{target}"),
}
REFERENCES = ["trivial", "alone", "pooled"]


class Trained(NamedTuple):
    is_offered: bool
    shared: Path  # the model from which the boards have made theirs
    in_use: dict[str, Path]  # by board


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--data", required=True, metavar="DIR", help="the sets; see tools/paper/sets.py")
    parser.add_argument("sets", nargs="*", metavar="SET", help="folders in DIR (all)")
    parser.set_defaults(quick=False)
    add_seeds(parser)


def name_of(table: Path) -> str:
    return table.name.split(".")[0]


def train(binaries: Path, folder: Path, job: Path, seed: int, work: Path) -> Trained:
    logs = {name_of(table): table for table in sorted((folder / "boards").iterdir())}
    with serving(binaries, logs, work) as fleet:
        run = fleet.train(job, "--seed", str(seed), "--agents", str(len(logs)))
        if not run["good"]:
            fleet.ask("deploy", run["id"])
            fleet.wait_until("the boards' models", fleet.is_idle)
    offered = work / "offered.safetensors"
    offered.symlink_to(work / "runs" / run["id"] / "offered")
    return Trained(run["good"], offered if run["good"] else work / run["model"],
                   {name: fleet.model_of(name) for name in logs})


def evaluate(binaries: Path, test: Path, about: dict, model: Path) -> float:
    from sklearn import metrics  # other studies do without it

    function, column = METRICS[about["metric"]]
    content = gzip.decompress(test.read_bytes()) if test.suffix == ".gz" else test.read_bytes()
    answers = [row["truth"] for row in csv.DictReader(content.decode().splitlines())]
    command: list = [binaries / "cli/signet", "predict", model, test, *(["--probabilities"] if "p_" in column else [])]
    rows = list(csv.DictReader(subprocess.check_output(command, text=True).splitlines()))
    # A window is answered at its last line; the header is line 1.
    pairs = [(answers[int(row.get("line", index + 2)) - 2], row[column.format(**about)])
             for index, row in enumerate(rows)]
    truth, predicted = zip(*(pair for pair in pairs if all(pair)))
    if column == "class":
        return getattr(metrics, function)(truth, predicted, **({"average": "macro"} if "f1" in function else {}))
    numbers = [float(value == about["positive"] if "positive" in about else value) for value in truth]
    return getattr(metrics, function)(numbers, list(map(float, predicted)))


def row_of(options: argparse.Namespace, folder: Path) -> dict:
    about, binaries = json.loads((folder / "reference.json").read_text()), Path(options.binaries).resolve()
    part = "test" if (folder / "test").is_dir() else "unseen"
    first = min((folder / "boards").iterdir())
    text = subprocess.check_output([binaries / "cli/signet", "init", first, *about["init"]], stderr=subprocess.DEVNULL)
    tests = sorted((folder / part).iterdir())
    adapts = part == "test" and tomllib.loads(text.decode()).get("training", {}).get("adapt") in ("yes", True)
    by_seed, unadapted, offered = [], [], []
    for seed in seeds_of(options):
        with tempfile.TemporaryDirectory() as work:
            job = Path(work, "job.toml")
            job.write_bytes(text)
            is_offered, shared, in_use = train(binaries, folder, job, seed, Path(work))
            offered.append(is_offered)
            by_seed.append(output.mean([
                evaluate(binaries, test, about, in_use[name_of(test)] if part == "test" else shared)
                for test in tests]))
            if adapts:
                unadapted += [evaluate(binaries, test, about, shared) for test in tests]
    print(f"{folder.name}: {about['metric']} {output.mean(by_seed):.3g}, offered: {offer_text(offered)}",
          file=sys.stderr)
    best, references = min if about["metric"] == "mae" else max, about.get("references", {}).get(part, {})
    return {"set": folder.name, "metric": about["metric"], "by_seed": by_seed, "Signet": output.mean(by_seed),
            "not adapted": output.mean(unadapted) if adapts else None, "offered_by_seed": offered,
            **{kind: best((figures[0] for name, figures in references.items() if name.startswith(kind + ":")),
                          default=None) for kind in REFERENCES}}


def folders_of(options: argparse.Namespace) -> list[Path]:
    found = {about.parent.name: about.parent for about in Path(options.data).resolve().glob("*/reference.json")}
    if not found:
        output.fail(f"--data: no folder in {options.data} has a reference.json")
    if unknown := sorted(set(options.sets) - set(found)):
        output.fail(f"{options.data} has no set {unknown[0]}; there are: {', '.join(sorted(found))}")
    return [found[name] for name in options.sets or sorted(found)]


def offer_text(offered: list[bool]) -> str:
    return "yes" if all(offered) else f"NOTHING in {offered.count(False)} of {len(offered)}"


def run(options: argparse.Namespace) -> tuple[str, dict, list[str]]:
    rows = [row_of(options, folder) for folder in folders_of(options)]
    names = [*REFERENCES, "Signet", "not adapted"]
    text = f"Mean over seeds {seeds_of(options)}.\n\n" + output.table(
        ["set", "metric", *names, "offered"],
        [[row["set"], row["metric"], *("-" if row[name] is None else f"{row[name]:.3g}" for name in names),
          offer_text(row["offered_by_seed"])] for row in rows])
    data = {"seeds": seeds_of(options), "sets": rows}
    output.write_study(options.out, "sets", text, data)
    return text, data, []
