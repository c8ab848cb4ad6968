"""The jobs of `signet init` on real data, each trained by a coordinator and one agent for each board.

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
import os
import subprocess
import sys
import tempfile
import tomllib
from pathlib import Path

import output
from study import add_seeds, seeds_of

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "tests/support"))
from ports import free_ports  # noqa: E402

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
SECONDS_MAX = 900


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--data", required=True, metavar="DIR", help="the sets; see tools/paper/sets.py")
    parser.set_defaults(quick=False)
    add_seeds(parser)


def name_of(table: Path) -> str:
    return table.name.split(".")[0]


def train(binaries: Path, folder: Path, job: Path, seed: int, work: Path) -> Path:
    """Returns the shared model. The model of each board is beside it, as BOARD.safetensors."""
    boards, model = sorted((folder / "boards").iterdir()), work / "model.safetensors"
    address = f"tcp://127.0.0.1:{free_ports()}"
    commands: list[list] = [
        [binaries / "coordinator/signet-coordinator", "run", job, "--listen", address, "--page", "",
         "--seed", str(seed), "--agents", str(len(boards)), "--export", model],
        *([binaries / "agent/signet-agent", "run", "--coordinator", address, "--data", board,
           "--name", name_of(board), "--config", work / f"{name_of(board)}.toml"] for board in boards)]
    for name in map(name_of, boards):
        (work / f"{name}.toml").write_text(f"model.file = {json.dumps(name + '.safetensors')}\n")
    with open(work / "log", "wb") as log:
        processes = [subprocess.Popen(command, cwd=work, env={**os.environ, "HOME": str(work)}, stdout=log, stderr=log)
                     for command in commands]
    try:
        # The coordinator would wait for an agent that has failed.
        if any(process.wait(SECONDS_MAX) != 0 for process in reversed(processes)):
            output.fail(f"{folder.name} failed:\n{(work / 'log').read_text()}")
    finally:
        for process in processes:
            process.kill()
            process.wait()
    return model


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
    adapts = part == "test" and tomllib.loads(text.decode()).get("training", {}).get("adapt") == "yes"
    by_seed, unadapted = [], []
    for seed in seeds_of(options):
        with tempfile.TemporaryDirectory() as work:
            job = Path(work, "job.toml")
            job.write_bytes(text)
            shared = train(binaries, folder, job, seed, Path(work))
            by_seed.append(output.mean([
                evaluate(binaries, test, about, shared.with_stem(name_of(test)) if part == "test" else shared)
                for test in tests]))
            if adapts:
                unadapted += [evaluate(binaries, test, about, shared) for test in tests]
    print(f"{folder.name}: {about['metric']} {output.mean(by_seed):.3g}", file=sys.stderr)
    best, references = min if about["metric"] == "mae" else max, about.get("references", {}).get(part, {})
    return {"set": folder.name, "metric": about["metric"], "by_seed": by_seed, "Signet": output.mean(by_seed),
            "not adapted": output.mean(unadapted) if adapts else None,
            **{kind: best((figures[0] for name, figures in references.items() if name.startswith(kind + ":")),
                          default=None) for kind in REFERENCES}}


def run(options: argparse.Namespace) -> tuple[str, dict, list[str]]:
    folders = sorted(about.parent for about in Path(options.data).resolve().glob("*/reference.json"))
    if not folders:
        output.fail(f"--data: no folder in {options.data} has a reference.json")
    rows = [row_of(options, folder) for folder in folders]
    names = [*REFERENCES, "Signet", "not adapted"]
    text = f"Mean over seeds {seeds_of(options)}.\n\n" + output.table(
        ["set", "metric", *names],
        [[row["set"], row["metric"], *("-" if row[name] is None else f"{row[name]:.3g}" for name in names)]
         for row in rows])
    data = {"seeds": seeds_of(options), "sets": rows}
    output.write_study(options.out, "sets", text, data)
    return text, data, []
