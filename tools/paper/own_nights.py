"""How often is a clean night of a PyTorch model held? Real daemons retrain models on data that grow each night, with
held-out samples and without. Each night has another seed."""

import argparse
import shlex
import sys
import tempfile
from pathlib import Path

import output
from served_fleet import serving

FAMILIES = ["dense", "1d-cnn", "autoencoder", "gru-forecast"]
BOARDS, ROUNDS = 2, 150
FIRST_ROWS, NIGHTLY_ROWS = 1000, 250  # of each board
TRAINER = """import sys; sys.path[:0] = sys.argv[1:3]
import signet, torch, model_run
torch.set_num_threads(1)
model, data, held_out = torch.load(sys.argv[3], weights_only=False)
signet.train(model, model_run.loss_of, data, held_out=held_out)"""


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--nights", type=int, default=8, help="of each family (8)")
    parser.set_defaults(quick=False)


def play(options: argparse.Namespace, name: str, holds_out: bool, work: Path) -> dict:
    """Counts the boards' nights after the first, and those after which a board does not use the new model."""
    folders = [str(Path(options.root, "python").resolve()), str(Path(__file__).resolve().parent)]
    sys.path.insert(0, folders[0])
    import signet
    import torch
    import model_families

    family = model_families.FAMILIES[name]
    torch.manual_seed(1)
    model, samples = family.model(), family.samples()
    order = torch.randperm(len(samples.targets)).numpy()
    loss = "" if samples.targets.dtype.kind == "f" else \
        f'model.loss = "softmax_cross_entropy"\ndata.classes = {samples.targets.max() + 1}'
    (work / "job.toml").write_text(f"""name = "own"
model.type = "external"
model.parameters = {signet.save(model, str(work / "start.safetensors"))}
model.start = "start.safetensors"
round.agents = {BOARDS}
stop.rounds = {ROUNDS}
training.batch = {family.batch}
{"evaluate.holdout = 0.1" * holds_out}
{loss}
""")
    files = {f"board-{number}": work / f"board-{number}.pt" for number in range(BOARDS)}
    trainer = shlex.join([sys.executable, "-B", "-c", TRAINER, *folders])
    kept = []
    for night in range(options.nights):
        for number, file in enumerate(files.values()):
            rows = order[number::BOARDS][:FIRST_ROWS + night * NIGHTLY_ROWS]
            trained, held = ((samples.inputs[part], samples.targets[part])
                             for part in (rows[[i % 10 > 0 for i in range(len(rows))]], rows[::10]))
            torch.save((model, trained, held if holds_out else None), file)
        with serving(Path(options.binaries).resolve(), files, work, trainer) as fleet:
            run = fleet.train(work / "job.toml", "--seed", str(night + 1))
            in_use = [board["models"][0] for board in fleet.ask("models")["boards"]]
        kept += [run["withheld"] or one["reason"] for one in in_use if one["id"] != run["id"]]
    return {"family": name, "holds_out": holds_out, "nights": BOARDS * (options.nights - 1), "kept": kept}


def run(options: argparse.Namespace) -> tuple[str, dict, list[str]]:
    rows = []
    for name in FAMILIES:
        for holds_out in True, False:
            with tempfile.TemporaryDirectory() as work:
                rows.append(play(options, name, holds_out, Path(work)))
            print(rows[-1], file=sys.stderr)
    text = output.table(["family", "held-out samples", "boards' nights", "old model kept"],
                        [[row["family"], "yes" if row["holds_out"] else "no", str(row["nights"]), str(len(row["kept"]))]
                         for row in rows])
    output.write_study(options.out, "own-nights", text, {"rows": rows})
    return text, {"rows": rows}, []
