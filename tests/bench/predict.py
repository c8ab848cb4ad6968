"""./dev bench predict: time from a row of a log to its message at an MQTT subscriber, and the memory of the service."""

import argparse
import json
import os
import shutil
import statistics
import struct
import subprocess
import tempfile
import time
from pathlib import Path

from rounds import free_ports

COLUMNS = 5
HIDDEN = 64


def write_model(path: Path, window: int) -> None:
    """A regression on windows, whose parameters are all 0."""
    shapes = {"1.dense.weight": [HIDDEN, COLUMNS * window], "1.dense.bias": [HIDDEN],
              "3.dense.weight": [1, HIDDEN], "3.dense.bias": [1]}
    layers = [{"type": "flatten"}, {"type": "dense", "units": HIDDEN}, {"type": "relu"}, {"type": "dense", "units": 1}]
    header: dict[str, object] = {"__metadata__": {
        "format": "signet", "job": "bench", "input": json.dumps([COLUMNS, 1, window]), "layers": json.dumps(layers),
        "loss": "mean_squared_error", "outputs": "1", "data_format": "csv", "targets": '["y"]',
        "features": json.dumps([f"c{i}" for i in range(COLUMNS)]), "window": json.dumps({"rows": window, "step": 1})}}
    size = 0
    for name, shape in shapes.items():
        end = size + 4 * shape[0] * (shape[1] if len(shape) > 1 else 1)
        header[name] = {"dtype": "F32", "shape": shape, "data_offsets": [size, end]}
        size = end
    text = json.dumps(header).encode()
    path.write_bytes(struct.pack("<Q", len(text)) + text + bytes(size))


def rows(first: int, count: int) -> str:
    values = ",20.5" * COLUMNS
    return "".join(f"{1_750_000_000 + i}{values}\n" for i in range(first, first + count))


def memory_mb(pid: int) -> float:
    line = next(each for each in Path(f"/proc/{pid}/status").read_text().splitlines() if each.startswith("VmHWM"))
    return int(line.split()[1]) * 1024 / 1e6


def await_text(path: Path, text: str) -> None:
    end = time.monotonic() + 120
    while text not in path.read_text()[-10_000:]:
        if time.monotonic() > end:
            raise SystemExit(f"'{text}' is not in {path.name}: {path.read_text()[-1000:]}")
        time.sleep(0.05)


def measure(folder: Path, agent: str, options: argparse.Namespace, started: list[subprocess.Popen[bytes]]) -> None:
    port, log = str(free_ports()), folder / "log.csv"
    write_model(folder / "model.safetensors", options.window)
    log.write_text("time," + ",".join(f"c{i}" for i in range(COLUMNS)) + "\n" + rows(0, options.old))
    (folder / "broker.conf").write_text(f"listener {port} 127.0.0.1\nallow_anonymous true\n")
    with open(folder / "out", "wb") as out, open(folder / "err", "wb") as err:
        shutil.copy("/usr/sbin/mosquitto", folder)  # On Ubuntu, the installed one may read only /etc/mosquitto.
        broker = subprocess.Popen(["./mosquitto", "-c", "broker.conf"], cwd=folder, stderr=subprocess.DEVNULL)
        service = subprocess.Popen([agent, "predict", "model.safetensors", "--follow", "log.csv", "--json", "--mqtt",
                                    f"mqtt://127.0.0.1:{port}"], cwd=folder, stdout=out, stderr=err)
    started += [broker, service]
    await_text(folder / "err", "Home Assistant")
    await_text(folder / "err", "waiting for new samples")
    subscriber = subprocess.Popen(["mosquitto_sub", "-h", "127.0.0.1", "-p", port, "-t", "signet/+/+/prediction",
                                   "-W", "300"], stdout=subprocess.PIPE)
    started.append(subscriber)
    assert subscriber.stdout is not None
    delays = []
    with open(log, "ab", buffering=0) as logger:
        for i in range(options.rows + 1):
            written = time.perf_counter()
            logger.write(rows(options.old + i, 1).encode())
            if not subscriber.stdout.readline():
                raise SystemExit("no prediction has arrived")
            delays.append(1000 * (time.perf_counter() - written))
            time.sleep(0.02)
        del delays[0]  # It waits for the old rows.
        print(f"row to message: median {statistics.median(delays):.2f} ms, longest {max(delays):.2f} ms")
        print(f"memory at most: {memory_mb(service.pid):.1f} MB")
        broker.kill()
        logger.write(rows(options.old + options.rows + 1, options.old).encode())
    await_text(folder / "out", f'"line": {2 * options.old + options.rows + 2},')
    print(f"after {options.old} more rows without the broker: {memory_mb(service.pid):.1f} MB")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", required=True, help="folder of the build")
    parser.add_argument("--rows", type=int, default=500, help="new rows that are timed")
    parser.add_argument("--old", type=int, default=300_000, help="rows of the log at the start")
    parser.add_argument("--window", type=int, default=24, help="rows of a sample")
    options = parser.parse_args()
    started: list[subprocess.Popen[bytes]] = []
    with tempfile.TemporaryDirectory() as folder:
        try:
            measure(Path(folder), os.path.abspath(f"{options.build}/agent/signet-agent"), options, started)
        finally:
            for process in started:
                process.kill()
                process.wait()


if __name__ == "__main__":
    main()
