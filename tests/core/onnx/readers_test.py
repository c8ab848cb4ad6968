"""Exported models in other programs: ONNX's own checker takes them, and OpenCV (and ONNX's reference evaluator and
ONNX Runtime, where they are installed: in Debian from trixie on) compute what Signet computes. So does the C++ program
of docs/model.md. The argument is the program test_onnx, which writes the models, 1,000 samples for each, and what it
makes of them. Ends with 77 where a package is missing."""

import os
import re
import shutil
import subprocess
import sys
import tempfile

os.environ.setdefault("OPENCV_LOG_LEVEL", "SILENT")
try:
    import cv2
    import numpy
    import onnx
    from onnx import numpy_helper
except ImportError as error:
    print(f"skipped: {error}; ./dev onnx installs what is needed")
    sys.exit(77)

LARGEST_DIFFERENCE = 1e-5
PAGE = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "..", "docs", "model.md")


def by_opencv(model, samples, names):
    net = cv2.dnn.readNetFromONNX(numpy.frombuffer(model.SerializeToString(), numpy.uint8))
    net.setInput(samples)
    return net.forward(names)


def by_reference(model, samples, names):
    from onnx.reference import ReferenceEvaluator

    return ReferenceEvaluator(model).run(names, {"input": samples})


def by_runtime(model, samples, names):
    import onnxruntime

    session = onnxruntime.InferenceSession(model.SerializeToString(), providers=["CPUExecutionProvider"])
    return session.run(names, {"input": samples})


def usable(reader, model, samples, names):
    """Older versions of ONNX have no evaluator, and the runtime is no part of Debian bookworm."""
    try:
        return reader(model, samples, names) is not None
    except ImportError:
        return False


def difference(found, expected):
    """The largest one, relative to values above 1."""
    return float(numpy.max(numpy.abs(found - expected) / numpy.maximum(1, numpy.abs(expected))))


def read_floats(path):
    return numpy.fromfile(path, numpy.float32)


class Case:
    def __init__(self, folder, name):
        self.name = name
        self.model = onnx.load(os.path.join(folder, name + ".onnx"))
        onnx.checker.check_model(self.model, full_check=True)
        graph = self.model.graph
        for constant in graph.initializer:  # Static quantisation takes its scales from these.
            if constant.data_type == constant.FLOAT and not name.endswith(".missing"):  # Integers have no NaN.
                assert abs(numpy_helper.to_array(constant)).max() < 1e15, f"{name} has a huge {constant.name}"
        shape = [size.dim_value for size in graph.input[0].type.tensor_type.shape.dim][1:]
        self.names = [output.name for output in graph.output]
        self.samples = read_floats(os.path.join(folder, name + ".input")).reshape([-1] + shape)
        self.expected = [read_floats(os.path.join(folder, f"{name}.{output}")) for output in self.names]

    def largest_difference(self, reader, samples):
        found = reader(self.model, samples, self.names)
        return max(difference(numpy.asarray(f).ravel(), e) for f, e in zip(found, self.expected))

    def filled(self):
        """The samples with what the graph has for missing values, for readers that cannot fill them in."""
        constants = {c.name: numpy_helper.to_array(c) for c in self.model.graph.initializer}
        return numpy.where(numpy.isnan(self.samples), constants["missing"], self.samples).astype(numpy.float32)


def check(folder, name, readers):
    complete, gaps = Case(folder, name), Case(folder, name + ".missing")
    assert len(complete.samples) == 1000 and numpy.isnan(gaps.samples).any()
    rows = [(reader.__name__, complete.largest_difference(reader, complete.samples)) for reader in readers]
    rows += [(reader.__name__ + ", gaps", gaps.largest_difference(reader, gaps.samples))
             for reader in readers if reader is not by_opencv]
    gaps.model = complete.model
    filled = Case(folder, name + ".missing").filled()
    rows.append(("by_opencv, filled", gaps.largest_difference(by_opencv, filled)))
    # A batch of one is what a camera or a sensor gives.
    first = by_opencv(complete.model, complete.samples[:1], complete.names)
    width = [len(e) // 1000 for e in complete.expected]
    worst = max(difference(f.ravel(), e[:w]) for f, e, w in zip(first, complete.expected, width))
    rows.append(("by_opencv, one", worst))
    return rows


def by_page(folder):
    """What the C++ program of docs/model.md prints, built by the command there."""
    with open(PAGE, encoding="utf-8") as file:
        page = file.read()
    command = re.search(r"`(g\+\+ state\.cpp [^`]+)`", page).group(1)
    with open(os.path.join(folder, "state.cpp"), "w", encoding="utf-8") as file:
        file.write(re.search(r"```cpp\n(.*?)```", page, re.S).group(1))
    shutil.copy(os.path.join(folder, "state.onnx"), os.path.join(folder, "state-complete.onnx"))
    subprocess.run(command, shell=True, cwd=folder, check=True)
    printed = subprocess.run(["./a.out"], cwd=folder, check=True, capture_output=True, text=True).stdout
    return numpy.array([float(number) for number in re.findall(r"[-+.\de]+", printed)])


def check_page(folder):
    away = difference(by_page(folder), read_floats(os.path.join(folder, "page")))
    print(f"{'docs/model.md':22} {'state.cpp':22} {away:.1e}{'' if away <= LARGEST_DIFFERENCE else '  WRONG'}")
    return int(not away <= LARGEST_DIFFERENCE)


def main():
    if not os.path.exists("/usr/include/opencv4/opencv2/dnn.hpp"):
        print("skipped: there is no libopencv-dnn-dev; ./dev onnx installs what is needed")
        return 77
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run([sys.argv[1], "[.samples]"], env=dict(os.environ, SIGNET_ONNX_SAMPLES=folder), check=True,
                       stdout=subprocess.DEVNULL)
        names = sorted(file[:-13] for file in os.listdir(folder) if file.endswith(".missing.onnx"))
        assert len(names) >= 13, names
        # The shape of time series in docs/model.md.
        assert Case(folder, "conv1d").samples.shape == (1000, 3, 1, 20)
        probe = Case(folder, names[0])
        readers = [r for r in (by_opencv, by_reference, by_runtime)
                   if usable(r, probe.model, probe.samples, probe.names)]
        assert by_opencv in readers
        wrong = 0
        for name in names:
            for reader, away in check(folder, name, readers):
                wrong += not away <= LARGEST_DIFFERENCE
                print(f"{name:22} {reader:22} {away:.1e}{'' if away <= LARGEST_DIFFERENCE else '  WRONG'}")
        wrong += check_page(folder)
        if readers == [by_opencv]:
            print("nothing here reads models that fill in missing values; ./dev trixie onnx has programs that do")
        return int(wrong > 0)


if __name__ == "__main__":
    sys.exit(main())
