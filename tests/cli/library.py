"""The answers of the C++ library, through the programs of tests/library."""

import json
import math
import sys
from pathlib import Path

PROGRAMS = Path(sys.argv[1], "../tests/library").resolve()


def network_outputs(test, model, data):
    """Those of Model::predict()."""
    _, outputs = test.run_command([PROGRAMS / "predict_file", model, data]).stdout.splitlines()
    return [float(text) for text in outputs.split()]


def predict_log(test, *arguments, code=0):
    return test.run_command([PROGRAMS / "predict_log", *arguments], code)


def rows_of(line, card):
    file, number, group, time, threshold, anomaly, alarm, *lists = line.split("\t")
    values, low, high = ([None if math.isnan(float(one)) else float(one) for one in text.split()] for text in lists[:3])
    times, sources, causes = (text.split() for text in lists[3:])
    row = {"file": file, "line": int(number), card.get("group"): group, "time": time}
    if "classes" in card:
        shares = dict(zip(json.loads(card["classes"]), values))
        return [{**row, "class": max(shares, key=shares.get), "probability": max(values),
                 **{"p_" + name: share for name, share in shares.items()}}]
    if "targets" not in card:
        return [{**row, "score": values[0], "threshold": float(threshold), "anomaly": int(anomaly), "alarm": alarm,
                 "causes": causes}]
    (name,) = json.loads(card["targets"])
    steps = {"forecast_time": times, name: values, name + "_low": low, name + "_high": high, name + "_source": sources}
    return [{**row, **{key: each[step] for key, each in steps.items() if each}} for step in range(len(values))]


def library_rows(test, model, *arguments):
    """Those of predict_log(), with the keys of `signet predict --json`. A regression must have one target."""
    data = (test.folder / model).read_bytes()
    card = json.loads(data[8:8 + int.from_bytes(data[:8], "little")])["__metadata__"]
    return [row for line in predict_log(test, model, *arguments).stdout.splitlines() for row in rows_of(line, card)]
