"""Compares Signet's backbone with ONNX Runtime on one thread: the processor time of a picture, and the largest
difference of a feature. Needs the modules onnx and onnxruntime, and the target backbone_timer."""

import argparse
import os
import subprocess
import tempfile
import time

import numpy as np
import onnx
import onnxruntime


def session_of(path: str, side: int) -> onnxruntime.InferenceSession:
    """The network up to its last global mean."""
    model = onnx.load(path)
    graph = model.graph
    last = max(i for i, node in enumerate(graph.node) if node.op_type in ("GlobalAveragePool", "ReduceMean"))
    del graph.node[last + 1:], graph.output[:], graph.value_info[:]
    graph.output.append(onnx.helper.make_tensor_value_info(graph.node[last].output[0], onnx.TensorProto.FLOAT, None))
    for size, entry in zip((1, 3, side, side), graph.input[0].type.tensor_type.shape.dim):
        entry.dim_value = size
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = 1
    options.log_severity_level = 3
    return onnxruntime.InferenceSession(model.SerializeToString(), options, ["CPUExecutionProvider"])


def compare(timer: str, path: str, side: int) -> str:
    """The two take turns, so that other load disturbs both alike."""
    picture = np.random.default_rng(1).integers(0, 256, (1, 3, side, side), dtype=np.uint8)
    session = session_of(path, side)
    inputs = {session.get_inputs()[0].name: (picture / 127.5 - 1).astype(np.float32)}
    own, theirs = [], []
    with tempfile.NamedTemporaryFile() as pixels:
        picture.tofile(pixels.name)
        for _ in range(3):
            printed = subprocess.check_output([timer, path, str(side), pixels.name], text=True)
            seconds, *features = map(float, printed.split())
            own.append(seconds)
            for _ in range(10):
                start = time.thread_time()
                expected = session.run(None, inputs)[0].ravel()
                theirs.append(time.thread_time() - start)
    return (f"| {os.path.basename(path)} | {len(features)} | {min(own) * 1e3:.1f} ms | {min(theirs) * 1e3:.1f} ms "
            f"| {np.abs(expected - features).max():.0e} |")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("networks", nargs="+", help="ONNX files")
    parser.add_argument("--build", default="build/dev")
    parser.add_argument("--side", type=int, default=224)
    arguments = parser.parse_args()
    print("| network | features | Signet | ONNX Runtime | largest difference |\n|---|---|---|---|---|")
    for path in arguments.networks:
        print(compare(os.path.join(arguments.build, "tests/bench/backbone_timer"), path, arguments.side), flush=True)


if __name__ == "__main__":
    main()
