"""Trains on sounds, and on photos with a backbone, with a real coordinator and agent. The coordinator, evaluate,
predict, the library and the ONNX export must agree. The export is computed from the raw clips and pixels.

Arguments: signet, signet-agent, signet-coordinator, predict_file."""

import json
import os
import re
import struct
import subprocess
import sys
import tempfile
import wave
import zlib
from pathlib import Path
from typing import Any, Callable

try:
    import numpy as np
    import onnx
    from numpy.typing import NDArray
    from onnx import helper, numpy_helper
except ImportError as error:
    print(f"skipped: {error}")
    sys.exit(4)

SIGNET, AGENT, COORDINATOR, LIBRARY = (os.path.abspath(path) for path in sys.argv[1:5])
LABELS = np.arange(36) // 12
Array = NDArray[Any]


def run(*command: str, stdin: bytes = b"", check: bool = True) -> tuple[str, str]:
    done = subprocess.run(command, input=stdin, capture_output=True)
    assert done.returncode == 0 or not check, (command, done.stderr.decode())
    return done.stdout.decode(), done.stderr.decode()


def file_of(number: int, ending: str) -> Path:
    path = Path(f"data/{LABELS[number]}/{number:02}.{ending}")
    path.parent.mkdir(parents=True, exist_ok=True)
    return path


def write_sounds() -> Array:
    """Noisy tones of 0.1 s, with a pitch for each class and an offset."""
    tones = np.sin(np.arange(800) * (0.2 + 0.7 * LABELS[:, None]))
    clips = (8000 * tones - 2000 + np.random.RandomState(1).normal(0, 300, tones.shape)).astype("<i2")
    for number, clip in enumerate(clips):
        with wave.open(str(file_of(number, "wav")), "wb") as file:
            file.setparams((1, 2, 8000, 0, "NONE", ""))
            file.writeframes(clip.tobytes())
    return clips.reshape(-1, 1, 1, 800) / 32768


def write_photos() -> Array:
    """Noise with a colour for each class, and a backbone."""
    def chunk(body: bytes) -> bytes:
        return struct.pack(">I", len(body) - 4) + body + struct.pack(">I", zlib.crc32(body))

    rng = np.random.RandomState(1)
    photos = (rng.randint(0, 100, (len(LABELS), 8, 8, 3)) + 150 * np.eye(3)[LABELS][:, None, None]).astype("u1")
    for number, photo in enumerate(photos):
        rows = b"".join(b"\0" + row.tobytes() for row in photo)
        file_of(number, "png").write_bytes(
            b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR" + struct.pack(">2I5B", 8, 8, 8, 2, 0, 0, 0))
            + chunk(b"IDAT" + zlib.compress(rows)) + chunk(b"IEND"))
    nodes = [helper.make_node("Conv", ["photo", "w"], ["a"], strides=[2, 2], auto_pad="SAME_UPPER"),
             helper.make_node("AveragePool", ["a"], ["p"], kernel_shape=[3, 2], auto_pad="SAME_LOWER"),
             helper.make_node("Relu", ["p"], ["r"]),
             helper.make_node("AveragePool", ["r"], ["b"], kernel_shape=[3, 3], pads=[1, 1, 1, 0], strides=[2, 2],
                              count_include_pad=1, ceil_mode=1)]
    ports = [[helper.make_tensor_value_info(name, onnx.TensorProto.FLOAT, shape)]
             for name, shape in (("photo", [1, 3, 8, 8]), ("b", [1, 16, 3, 2]))]
    weights = numpy_helper.from_array(rng.normal(0, 0.3, (16, 3, 3, 3)).astype("f4"), "w")
    onnx.save(helper.make_model(helper.make_graph(nodes, "backbone", ports[0], ports[1], [weights])), "backbone.onnx")
    return photos.transpose(0, 3, 1, 2)


def windows_of(x: Array, kernel_shape: list[int], strides: list[int], pads: list[int], padding: float) -> Array:
    padded = np.pad(x, [(0, 0), (0, 0), (pads[0], pads[2]), (pads[1], pads[3])], constant_values=padding)
    windows: Array = np.lib.stride_tricks.sliding_window_view(padded, (1, 1, *kernel_shape))
    return windows[:, :, ::strides[0], ::strides[1], 0, 0]


def convolve(x: Array, w: Array, bias: Array | None = None, **given: Any) -> Array:
    patches = windows_of(x, given["kernel_shape"], given.get("strides", [1, 1]), given.get("pads", [0] * 4), 0)
    sums: Array = np.einsum("ncyxij,ocij->noyx", patches, w)
    return sums if bias is None else sums + bias[:, None, None]


def average(x: Array, ceil_mode: int, count_include_pad: int, **window: Any) -> Array:
    assert not (ceil_mode and count_include_pad), "runtimes disagree on this"
    for axis in range(2 * ceil_mode):
        window["pads"][2 + axis] += window["strides"][axis] - 1
    means: Array = np.nanmean(windows_of(x, padding=0 if count_include_pad else np.nan, **window), (4, 5))
    return means


def by_onnx(samples: Array) -> Array:
    """Computes the graph by the definitions of its operators, because Debian bookworm has no runtime for it."""
    operators: dict[str, Callable[..., Array]] = {
        "Add": np.add, "Sub": np.subtract, "Mul": np.multiply, "Div": np.divide, "Max": np.maximum, "Log": np.log,
        "Conv": convolve, "AveragePool": average,
        "Relu": lambda x: np.maximum(x, 0), "Gemm": lambda x, w, b, **_: x @ w.T + b,
        "ReduceMax": lambda x, axes: x.max(tuple(axes), keepdims=True), "Transpose": lambda x, perm: x.transpose(perm),
        "GlobalAveragePool": lambda x: x.mean((2, 3), keepdims=True), "Flatten": lambda x, axis: x.reshape(len(x), -1),
        "Softmax": lambda x, axis: np.exp(x) / np.exp(x).sum(axis, keepdims=True)}
    model = onnx.load("m.onnx")
    onnx.checker.check_model(model, full_check=True)
    assert [size.dim_value for size in model.graph.input[0].type.tensor_type.shape.dim][1:] == list(samples.shape[1:])
    values: dict[str, Array] = {constant.name: numpy_helper.to_array(constant) for constant in model.graph.initializer}
    values["input"] = samples.astype(float)
    for node in model.graph.node:
        attributes = {each.name: helper.get_attribute_value(each) for each in node.attribute}
        values[node.output[0]] = operators[node.op_type](*(values[name] for name in node.input), **attributes)
    return values["probabilities"]


def train() -> str:
    """Returns the agent's log."""
    command = [COORDINATOR, "run", "job.toml", "--listen", "tcp://127.0.0.1:0", "--page", "", "--data", "data",
               "--json", "run.json", "--fresh"]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as coordinator:
        try:
            said = ""
            while not (listens := re.search(r"tcp://127\.0\.0\.1:[1-9]\d*", said)):
                assert coordinator.stderr is not None and (line := coordinator.stderr.readline()), said
                said += line
            Path("agent.toml").write_text(f'name = "a"\ncoordinator = "{listens[0]}"\ndata.path = "data"\n')
            log = run(AGENT, "run", "--config", "agent.toml")[1]
            assert coordinator.wait(60) == 0
        finally:
            coordinator.kill()
    assert f": {len(LABELS)} samples" in log, log
    return log


def check(write: Callable[[], Array], keys: str) -> None:
    samples = write()
    Path("job.toml").write_text(f"""name = "m"
        round.agents = 1
        stop.rounds = 60
        state.durability = "snapshot"
        model.layers = [{{ type = "flatten" }}, {{ type = "dense", units = 3 }}]
        {keys}""")
    log = train()
    if write is write_photos:
        assert "fetching" in log and "fetching" not in train(), "the agent fetches the backbone once"
        os.remove("backbone.onnx")
    run(SIGNET, "export", "m.safetensors", "--to", "m.onnx")
    expected = by_onnx(samples)
    assert (expected.argmax(1) == LABELS).all()
    close = np.testing.assert_allclose
    if "offset = 'remove'" in keys:
        close(by_onnx(samples + 0.1), expected, atol=1e-4)
    outputs = run(LIBRARY, "m.safetensors", "data")[0].splitlines()[1]
    close(np.array(outputs.split(), float), expected.ravel(), atol=1e-4)
    predict = ["predict", "m.safetensors", "--json", "--probabilities"]
    first = next(Path("data").glob("0/00.*")).read_bytes()
    lines = (run(SIGNET, *predict, "data")[0] + run(AGENT, *predict, stdin=first)[0]).splitlines()
    close([[json.loads(line)[f"p_{i}"] for i in range(3)] for line in lines], [*expected, expected[0]], atol=1e-4)
    loss = -np.log(expected[np.arange(len(LABELS)), LABELS]).mean()
    close(json.loads(run(SIGNET, "evaluate", "m.safetensors", "data", "--json")[0])["loss"], loss, 1e-3, 1e-5)
    close(json.loads(Path("run.json").read_text())["test_loss"], loss, 1e-3, 1e-5)
    found = run(AGENT, "doctor", "--config", "agent.toml", "--timeout-s", "0.1", check=False)[0]
    assert re.search(r"36 (sounds|pictures) in 3 folders\n", found), found


SOUND = """data.format = 'audio'
    data.sound = {{ seconds = 0.1, rate = 8000, bands = 8, loudness = '{}', offset = '{}' }}
    model.input = {}"""
for case in [(write_sounds, SOUND.format("ignore", "keep", [8, 4])),
             (write_sounds, SOUND.format("keep", "remove", [1, 8, 4])),
             (write_sounds, SOUND.format("ignore", "remove", [32])),
             (write_photos, "data.format = 'images'\nmodel.backbone = 'backbone.onnx'\nmodel.input = [16]")]:
    with tempfile.TemporaryDirectory() as folder:
        print(case[1], flush=True)
        os.chdir(folder)
        os.environ.update(HOME=folder, XDG_STATE_HOME=folder, XDG_CACHE_HOME=folder)
        check(*case)
