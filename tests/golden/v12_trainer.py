"""v12_trainer.py BOARD: minimises the distance to a point near that of the other boards, and evaluates models."""
import sys

import numpy as np
import signet
from v12_runs import OWN_PARAMETERS
from v3_runs import scattered

board = int(sys.argv[1])
point = np.array(scattered(OWN_PARAMETERS, 0), "f4") + np.array(scattered(OWN_PARAMETERS, 1, board), "f4") / 8


def loss_at(parameters: np.ndarray) -> float:
    return float(np.mean((parameters - point) ** 2))


def gradient(parameters: np.ndarray, about: signet.Round) -> list[signet.Part]:
    noises = (np.array(scattered(OWN_PARAMETERS, board, about.number, part), "f4") / 4 for part in range(2))
    return [signet.Part(parameters - point + noise, loss_at(parameters), 32) for noise in noises]


signet.Trainer(gradient, OWN_PARAMETERS, 1000, held_out=100,
               evaluate=lambda parameters: signet.Score(loss_at(parameters), 100)).run()
