"""own_parameter.py: the trainer of a board that alone knows one parameter, which should go from 0 to 1.

The file `trainer.txt` in its folder has the parameter's number, and may name a crash: `early` or `late`."""

import sys
from pathlib import Path

import numpy as np
import signet

PARAMETERS = 4
own, *crashes = Path("trainer.txt").read_text().split()
if "early" in crashes:
    sys.exit("the data cannot be read")


def gradient(weights, about):
    if "late" in crashes:
        raise OSError("a picture is truncated")
    slope = np.zeros(PARAMETERS, "f4")
    slope[int(own)] = weights[int(own)] - 1
    return [signet.Part(slope, float(slope[int(own)] ** 2), about.batch // 2)] * 2


signet.Trainer(gradient, parameters=PARAMETERS, samples=1000).run()
