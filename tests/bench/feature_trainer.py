"""A PyTorch trainer for features.py. Arguments: MODEL, "tensors" or "loader", SEED, BATCHES, and the agent's pid.

It times BATCHES batches of the plain loop, saves the starting model, and then trains under Signet. figures.json gets
the parameters and the plain loop's time for a batch. marks.npy gets a row for each forward pass: the samples before
it, and the processor time of trainer and agent. That file is mapped, because writing it would add to these times."""
from __future__ import annotations

import itertools
import json
import sys
import time
from pathlib import Path
from typing import Any, Iterator

import numpy as np
import signet
import torch
from torch import nn

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from feature_fleet import processor_clock  # noqa: E402

BATCH, SAMPLES, CLASSES = 64, 2048, 10
PASSES_MAX = 20  # for each batch, with the probes and the trials at the start


class LastState(nn.LSTM):
    def forward(self, inputs: Any) -> Any:
        return super().forward(inputs)[0][:, -1]


def network(name: str) -> tuple[list[Any], tuple[int, ...]]:
    """The layers, and the shape of a sample."""
    if name == "lstm":
        return [LastState(6, 64, batch_first=True), nn.Linear(64, CLASSES)], (48, 6)
    if name == "cnn":
        blocks = [[nn.Conv2d(inputs, outputs, 3), nn.ReLU(), nn.MaxPool2d(2)]
                  for inputs, outputs in ((1, 16), (16, 32))]
        return [*blocks[0], *blocks[1], nn.Flatten(), nn.Linear(32 * 5 * 5, CLASSES)], (1, 28, 28)
    widths = {"dense10k": [30, 100, 60], "dense1m": [780, 720, 600], "dense10m": [780, 2040, 2040, 2040]}[name]
    hidden = [layer for pair in itertools.pairwise(widths) for layer in (nn.Linear(*pair), nn.ReLU())]
    return [*hidden, nn.Linear(widths[-1], CLASSES)], (widths[0],)


def plain_batch_s(model: Any, batches: Iterator[Any], count: int) -> float:
    """The median of SGD with momentum."""
    optimiser, times = torch.optim.SGD(model.parameters(), lr=0.01, momentum=0.9), []
    for _ in range(count):
        start = time.process_time()
        inputs, targets = next(batches)
        optimiser.zero_grad(set_to_none=True)
        nn.functional.cross_entropy(model(inputs), targets).backward()
        optimiser.step()
        times.append(time.process_time() - start)
    return sorted(times)[count // 2]


def main(name: str, form: str, seed: int, count: int, agent: int) -> None:
    torch.set_num_threads(1)
    torch.manual_seed(seed)
    layers, shape = network(name)
    model = nn.Sequential(*layers)
    data = torch.utils.data.TensorDataset(torch.randn(SAMPLES, *shape), torch.randint(CLASSES, (SAMPLES,)))
    loader = torch.utils.data.DataLoader(data, BATCH, shuffle=True)
    batches = (itertools.chain.from_iterable(itertools.repeat(loader)) if form == "loader"
               else (data[torch.randint(SAMPLES, (BATCH,))] for _ in itertools.count()))
    figures = {"parameters": signet.save(model, "start.safetensors"), "plain_s": plain_batch_s(model, batches, count)}
    marks = np.lib.format.open_memmap("marks.npy", "w+", np.float64, (PASSES_MAX * count, 2)).data
    agent_clock, passes, samples = processor_clock(agent), 0, 0

    def loss(outputs: Any, targets: Any) -> Any:
        nonlocal passes, samples
        marks[passes, 0], marks[passes, 1] = samples, time.process_time() + time.clock_gettime(agent_clock)
        passes, samples = passes + 1, samples + len(targets)
        return nn.functional.cross_entropy(outputs, targets)

    Path("figures.new").write_text(json.dumps(figures))
    Path("figures.new").rename("figures.json")
    signet.train(model, loss, loader if form == "loader" else data.tensors)


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2], *map(int, sys.argv[3:]))
