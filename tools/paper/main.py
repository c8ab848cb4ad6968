"""./dev paper: repeats the studies of docs/results.md. Started by tools/dev/paper.sh, which has
built the programs; `--help` of each study lists its options."""

import argparse
import os

import absence
import batches
import curves
import distribution
import estimates
import fig1
import fig2
import fleets
import grid
import liars
import models
import nights
import output
import own_nights
import replay
import sets
import shuttle
import smoothness
import switch
import traffic

STUDIES = {
    "fig1": (fig1, "Figure 1 of the paper: the synthetic problem."),
    "fig2": (fig2, "Figure 2 of the paper: rates of its network, tuned and not."),
    "grid": (grid, "The default controller against tuned rates, in many settings."),
    "distribution": (distribution, "The default on equal and unequal splits, against Adam on the pooled data."),
    "traffic": (traffic, "Votes against tuned FedAvgM in 4 bits and in 1 bit, by bytes and by rounds."),
    "models": (models, "PyTorch models with the automatic rate, against tuned AdamW on the pooled data."),
    "switch": (switch, "Whether a run keeps its fit after it switches to a carry, on small and easy data."),
    "sets": (sets, "The jobs of `signet init` on real data, with a process for each board."),
    "shuttle": (shuttle, "Rare states that only one board has seen, against a forest on the pooled rows."),
    "fleets": (fleets, "Faults that only one of several unlike machines has had, against a pooled forest."),
    "nights": (nights, "Nightly retraining on real logs, against a new model."),
    "replay": (replay, "The models that boards use, night by night, on real histories with clean and spoiled logs."),
    "own-nights": (own_nights, "How often boards keep their old PyTorch model after a clean night."),
    "curves": (curves, "Forecasts of 24 steps and their intervals on real data."),
    "batches": (batches, "Boards of different strength, and the weights of their votes."),
    "smoothness": (smoothness, "The L of equation (1): the dimension, tuned, and measured."),
    "estimates": (estimates, "The estimates of equation (1)'s sum, with both L."),
    "liars": (liars, "Agents that lie."),
    "absence": (absence, "Agents that lie or are absent, with unequal data, against FedAvg."),
}


def parse():
    parser = argparse.ArgumentParser(prog="./dev paper", description=__doc__.split(":")[1].strip())
    parser.add_argument("--root", required=True, help=argparse.SUPPRESS)
    parser.add_argument("--binaries", help=argparse.SUPPRESS)
    studies = parser.add_subparsers(dest="study", required=True)
    for name, (module, text) in STUDIES.items():
        study = studies.add_parser(name, help=text, description=text)
        study.add_argument("--json", metavar="FILE", help="write the figures there as well")
        study.add_argument("--processes", type=int, default=os.cpu_count() or 1,
                           help="runs at once (one for each processor)")
        study.set_defaults(study=name)
        module.add_options(study)
    options = parser.parse_args()
    options.binaries = options.binaries or os.path.join(options.root, "build", "release")
    options.out = os.path.join(options.root, "build", "paper")
    return options


def main():
    options = parse()
    module, _ = STUDIES[options.study]
    text, data, paths = module.run(options)
    if options.json:
        output.write_json(options.json, data)
    print(text)
    for path in paths:
        print(os.path.relpath(path))


if __name__ == "__main__":
    main()
