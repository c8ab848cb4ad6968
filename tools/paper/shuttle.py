"""Does a state that one board has seen in a few rows reach the others? The data are NASA's Shuttle readings of the
Statlog project, which Jason Catlett gave to the UCI Machine Learning Repository (doi:10.24432/C5WS31)."""

import argparse
import io
import subprocess
import tempfile
import warnings
from pathlib import Path
from typing import Any

import numpy as np

import output
from served_fleet import serving
from study import add_seeds, seeds_of

Table = Any  # of pandas, which only some studies need
PACKAGE, FILE = "r-cran-mlbench", "usr/lib/R/site-library/mlbench/data/Shuttle.rda"
LABEL, NORMAL, RARE = "Class", "Rad.Flow", ["High", "Bypass", "Fpv.Open", "Fpv.Close"]
TRAINING_ROWS = 43_500  # Statlog's own split
NORMAL_ROWS, RARE_ROWS = 5000, [10, 30]  # of each board


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--quick", action="store_true", help="one dealing")
    add_seeds(parser, usual=3, first=1)


def command(*words: str | Path, folder: Path | None = None) -> str:
    done = subprocess.run(words, cwd=folder, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        output.fail(f"{words[0]} {words[1]} has failed: {done.stderr}")
    return done.stdout


def readings(cache: Path) -> Table:
    """Only unpacks the package, because installing it would also install R."""
    import rdata

    file = cache / Path(FILE).name
    if not file.exists():
        cache.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=cache) as name:
            command("apt-get", "download", PACKAGE, folder=Path(name))
            command("dpkg-deb", "-x", *Path(name).glob("*.deb"), name)
            Path(name, FILE).rename(file)
    with warnings.catch_warnings():
        warnings.filterwarnings("ignore", "Unknown encoding")
        return rdata.conversion.convert(rdata.parser.parse_file(file))["Shuttle"].astype({LABEL: str})


def deal(training: Table, rare_rows: int, seed: int) -> list[Table]:
    """No row is on two boards, and each board alone has one rare state."""
    random = np.random.default_rng(seed)
    rows = {state: random.permutation(np.flatnonzero(training[LABEL] == state)) for state in [NORMAL, *RARE]}
    return [training.iloc[sorted([*rows[NORMAL][board::len(RARE)][:NORMAL_ROWS], *rows[state][:rare_rows]])]
            for board, state in enumerate(RARE)]


def by_signet(binaries: Path, boards: list[Table], test: Table, seed: int) -> list[np.ndarray]:
    """The answers of each board's model after one run of the unedited job."""
    import pandas

    signet = binaries / "cli/signet"
    with tempfile.TemporaryDirectory(prefix="signet-") as name:
        work = Path(name)
        (work / "boards").mkdir()
        logs = {f"board{number}": work / f"boards/{number}.csv" for number in range(len(boards))}
        for table, path in zip([*boards, test], [*logs.values(), work / "test.csv"]):
            table.to_csv(path, index=False)
        job = command(signet, "init", work / "boards", "--label", LABEL, "--agents", str(len(logs)))
        (work / "job.toml").write_text(job)
        with serving(binaries, logs, work) as fleet:
            fleet.train(work / "job.toml", "--seed", str(seed))
        texts = [command(signet, "predict", fleet.model_of(board), work / "test.csv") for board in logs]
    return [pandas.read_csv(io.StringIO(text))["class"].to_numpy() for text in texts]


def by_forest(boards: list[Table], test: Table, seed: int) -> list[np.ndarray]:
    import pandas
    from sklearn.ensemble import RandomForestClassifier

    pooled = pandas.concat(boards)
    forest = RandomForestClassifier(random_state=seed).fit(pooled.drop(columns=LABEL).to_numpy(), pooled[LABEL])
    return [forest.predict(test.drop(columns=LABEL).to_numpy())]


def figures(answers: list[np.ndarray], truth: np.ndarray) -> dict[str, Any]:
    """Means over the boards and dealings."""
    is_right = np.array(answers) == truth
    recalls = {state: is_right[:, truth == state].mean() for state in RARE}
    return {"recalls": recalls, "recall": np.mean(list(recalls.values())),
            "false_alarms": 1000 * (1 - is_right[:, truth == NORMAL].mean())}


def run(options: argparse.Namespace) -> tuple[str, dict[str, Any], list[str]]:
    table, binaries = readings(Path(options.out)), Path(options.binaries)
    training, test = table.iloc[:TRAINING_ROWS], table.iloc[TRAINING_ROWS:]
    rows: list[dict[str, Any]] = []
    for count in RARE_ROWS:
        alone, together, forest = [], [], []
        for seed in seeds_of(options):
            boards = deal(training, count, seed)
            alone += [by_signet(binaries, [board], test, seed)[0] for board in boards]
            together += by_signet(binaries, boards, test, seed)
            forest += by_forest(boards, test, seed)
        for method, answers in ("a board alone", alone), ("Signet", together), ("forest on the pooled rows", forest):
            rows.append({"rare_rows": count, "method": method, **figures(answers, test[LABEL].to_numpy())})
    text = output.table(["rare rows", "method", "mean recall", *RARE, "false alarms in 1,000"], [
        [f"{row['rare_rows']} ({100 * row['rare_rows'] / NORMAL_ROWS:g} %)", row["method"],
         *(output.number(value, 2) for value in (row["recall"], *row["recalls"].values(), row["false_alarms"]))]
        for row in rows])
    text += "\nData: Statlog (Shuttle), NASA and Jason Catlett, UCI Machine Learning Repository.\n"
    output.write_study(options.out, "shuttle", text, {"rows": rows})
    return text, {"rows": rows}, [str(Path(options.out, "shuttle.md"))]
