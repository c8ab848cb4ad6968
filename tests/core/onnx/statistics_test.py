"""Exported models of data.derive = "statistics" take raw windows, and compute what Signet computes. The argument is the
program test_onnx. Ends with 77 where a package is missing."""

import os
import subprocess
import sys
import tempfile
from typing import Any

from readers_test import (LARGEST_DIFFERENCE, Case, by_opencv, by_reference, by_runtime, numpy, numpy_helper, onnx,
                          usable)


def by_definition(model: Any, samples: Any, names: list[str]) -> list[Any]:
    """Debian bookworm has no reader for the operators that treat missing values."""
    def patches(x: Any, kernel_shape: list[int], strides: tuple[int, int] = (1, 1)) -> Any:
        view: Any = numpy.lib.stride_tricks.sliding_window_view  # Its stub lacks several axes.
        return view(x, kernel_shape, (2, 3))[:, :, ::strides[0], ::strides[1]]

    operators: dict[str, Any] = {
        "Abs": numpy.abs, "Add": numpy.add, "Div": numpy.divide, "Equal": numpy.equal, "Max": numpy.maximum,
        "Mul": numpy.multiply, "Pow": numpy.power, "Sub": numpy.subtract, "Where": numpy.where, "Gather": numpy.take,
        "Sum": lambda *x: sum(x), "Concat": lambda *x, axis: numpy.concatenate(x, axis),
        "Transpose": lambda x, perm: x.transpose(perm), "Flatten": lambda x, axis: x.reshape(len(x), -1),
        "Conv": lambda x, w, **how: numpy.einsum("nchwij,ocij->nohw", patches(x, **how), w, optimize=True),
        "MaxPool": lambda x, **how: patches(x, **how).max((4, 5)), "Gemm": lambda x, w, b, **_: x @ w.T + b,
        "Softmax": lambda x, axis: numpy.exp(x) / numpy.exp(x).sum(axis, keepdims=True)}
    values = {"input": samples, **{c.name: numpy_helper.to_array(c) for c in model.graph.initializer}}
    for node in model.graph.node:
        attributes = {each.name: onnx.helper.get_attribute_value(each) for each in node.attribute}
        with numpy.errstate(invalid="ignore"):
            values[node.output[0]] = operators[node.op_type](*(values[name] for name in node.input), **attributes)
    return [values[name] for name in names]


def main() -> int:
    wrong = 0
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run([sys.argv[1], "[.statistics]"], env=dict(os.environ, SIGNET_ONNX_SAMPLES=folder), check=True,
                       stdout=subprocess.DEVNULL)
        cases = [Case(folder, file[:-5]) for file in sorted(os.listdir(folder)) if file.endswith(".onnx")]
    assert len(cases) == 8
    for case in cases:
        gaps = case.name.endswith(".missing")
        assert numpy.isnan(case.samples).any() == gaps
        others = [r for r in (by_reference, by_runtime) if usable(r, case.model, case.samples[:1], case.names)]
        for reader in [by_definition if gaps else by_opencv, *others]:
            away = case.largest_difference(reader, case.samples)
            wrong += not away <= LARGEST_DIFFERENCE
            print(f"{case.name:22} {reader.__name__:22} {away:.1e}{'' if away <= LARGEST_DIFFERENCE else '  WRONG'}")
    return int(wrong > 0)


if __name__ == "__main__":
    sys.exit(main())
