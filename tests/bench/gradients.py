#!/usr/bin/python3
"""Processor time of one gradient on one thread, and time and memory of votes with several.

./dev bench gradients [--peer | --peer-python PYTHON] [--beside BUILD] [--json FILE] [--seconds 0.3] [--repeats 5]

With --peer the same gradients in Debian's PyTorch, in turn, and with --peer-python in the PyTorch of
that interpreter: the ratio is the other's time divided by Signet's, the median over the repeats.
With --beside those of another build, whose target gradient_timer is
compiled, such as build/amd64. The agent trains the paper's network on one of two shards of 60,000
images; its memory is the peak of the whole process.
"""
import argparse
import gzip
import json
import os
import shutil
import statistics
import struct
import subprocess
import sys
import tempfile

from rounds import free_ports

HERE = os.path.dirname(os.path.abspath(__file__))
MODELS = ["softmax", "mlp", "cnn"]
# The multiply-adds of one sample: forward, for the weights, and except in the first layer for the inputs.
PRODUCTS = {"softmax": 2 * 784 * 10, "mlp": 2 * 784 * 256 + 3 * (256 * 128 + 128 * 10),
            "cnn": 2 * 24 * 24 * 32 * 25 + 3 * (8 * 8 * 64 * 800 + 1024 * 512 + 512 * 10)}
BATCHES = [16, 64, 256]
THREADS = [1, 2, 4]
DATA_MEMORY = "8 MB"
RUN_SECONDS_MAX = 300


class Timer:
    """A process that is told a model and a batch, and answers with milliseconds."""

    def __init__(self, *command):
        environment = dict(os.environ, OPENBLAS_NUM_THREADS="1", OMP_NUM_THREADS="1")
        environment.pop("OPENBLAS_CORETYPE", None)
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                                        env=environment)

    def ask(self, model, batch, seconds):
        print(model, batch, seconds, file=self.process.stdin, flush=True)
        answer = self.process.stdout.readline()
        if not answer:
            sys.exit(f"{' '.join(self.process.args)} ended without an answer")
        return float(answer)

    def end(self):
        self.process.stdin.close()
        self.process.wait()


def compare(options):
    peers = {}
    if options.peer or options.peer_python:
        peers["PyTorch"] = Timer(options.peer_python or sys.executable, os.path.join(HERE, "peer_torch.py"))
    if options.beside:
        peers[os.path.basename(os.path.abspath(options.beside))] = Timer(f"{options.beside}/tests/bench/gradient_timer")
    timers = [Timer(f"{options.build}/tests/bench/gradient_timer"), *peers.values()]
    rows = []
    print(f"{'model':>8} {'batch':>6} {'Signet ms':>10} of peak"
          + "".join(f" {peer + ' ms':>11}  ratio" for peer in peers))
    for model in MODELS:
        for batch in BATCHES:
            times = [[*(timer.ask(model, batch, options.seconds) for timer in timers), timers[0].ask("peak", 1, 0.05)]
                     for _ in range(options.repeats)]
            row = {"model": model, "batch": batch, "ms": statistics.median(t[0] for t in times)}
            row["of_peak"] = statistics.median(2e-9 * batch * PRODUCTS[model] * t[-1] / t[0] for t in times)
            text = f" {100 * row['of_peak']:>5.0f} %"
            for i, key in enumerate(["peer", "second_peer"][:len(peers)], 1):
                row[f"{key}_ms"] = ms = statistics.median(t[i] for t in times)
                row[f"ratio_to_{key}"] = ratio = statistics.median(t[i] / t[0] for t in times)
                text += f" {ms:>11.3f} {ratio:>6.2f}"
            print(f"{model:>8} {batch:>6} {row['ms']:>10.3f}{text}", flush=True)
            rows.append(row)
    for timer in timers:
        timer.end()
    return rows


def compare_threads(options):
    """Times of votes on the paper's network by the clock: they need processors that nobody else uses."""
    timer = Timer(f"{options.build}/tests/bench/gradient_timer")
    counts = [n for n in THREADS if n <= len(os.sched_getaffinity(0))]
    rows = []
    for kind, text in [("vote", "a vote"), ("steps", "a vote after ten local steps")]:
        times = [[timer.ask(kind, n, options.seconds) for n in counts] for _ in range(options.repeats)]
        for i, count in enumerate(counts):
            rows.append({"kind": kind, "threads": count, "vote_ms": statistics.median(t[i] for t in times),
                         "speedup": statistics.median(t[0] / t[i] for t in times)})
            print(f"{text} with {count} thread{'s' if count > 1 else ''}: {rows[-1]['vote_ms']:.1f} ms, "
                  f"{rows[-1]['speedup']:.2f} times as fast as with one")
    timer.end()
    return rows


def write_images(folder):
    """60,000 images of 28x28 with labels, compressed, as MNIST comes."""
    kinds, repeats = 100, 600
    count = kinds * repeats
    images = struct.pack(">IIII", 2051, count, 28, 28), os.urandom(kinds * 28 * 28)
    labels = struct.pack(">II", 2049, count), bytes(i % 10 for i in range(kinds))
    for name, (header, values) in {"images-idx3": images, "labels-idx1": labels}.items():
        path = os.path.join(folder, f"train-{name}-ubyte.gz")
        with gzip.open(path, "wb", compresslevel=1) as file:
            file.write(header)
            for _ in range(repeats):  # The peak of a process includes that of the one which started it.
                file.write(values)
        os.utime(path, (0, 0))  # An agent reads files again that may still change.


def agent_peak_mib(build, folder, threads, data_memory):
    """Of an agent that has voted in some rounds; `data_memory` as its key data.memory."""
    with open(os.path.join(HERE, "../../jobs/fashion-cnn.toml")) as file:
        job = file.read().replace("agents = 4", "agents = 1").replace("rounds = 705", "rounds = 12")
    with open(f"{folder}/job.toml", "w") as file:
        file.write(job.replace("every = 47", "every = 0"))
    with open(f"{folder}/agent.toml", "w") as file:
        file.write(f'[data]\nmemory = "{data_memory}"\n[training]\nthreads = {threads}\n[model]\nevery_s = 0\n')
    address = f"tcp://127.0.0.1:{free_ports()}"
    quiet = dict(stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    coordinator = subprocess.Popen(
        [f"{build}/coordinator/signet-coordinator", "run", "--progress", "none", "--fresh", "--listen", address,
         "--state", f"{folder}/state", "--export", f"{folder}/model.safetensors", f"{folder}/job.toml"], **quiet)
    agent = subprocess.Popen(
        [f"{build}/agent/signet-agent", "run", "--config", f"{folder}/agent.toml", "--coordinator", address,
         "--data", f"{folder}/data", "--shard", "0/2"], **quiet)
    try:
        if coordinator.wait(RUN_SECONDS_MAX) != 0:
            sys.exit(f"the coordinator ended with {coordinator.returncode}")
        status, usage = os.wait4(agent.pid, 0)[1:]
        agent.returncode = os.waitstatus_to_exitcode(status)
        if agent.returncode != 0:
            sys.exit(f"the agent ended with {agent.returncode}")
    finally:
        for process in (agent, coordinator):
            if process.returncode is None:
                process.kill()
    return usage.ru_maxrss / 1024


def main():
    parser = argparse.ArgumentParser(prog="./dev bench gradients")
    parser.add_argument("--build", required=True, help="build folder (./dev fills it in)")
    parser.add_argument("--json", metavar="FILE")
    peers = parser.add_mutually_exclusive_group()
    peers.add_argument("--peer", action="store_true", help="beside Debian's PyTorch with OpenBLAS")
    peers.add_argument("--peer-python", metavar="PYTHON", help="beside the PyTorch of this interpreter")
    parser.add_argument("--beside", metavar="BUILD", help="beside the program of another build folder")
    parser.add_argument("--only-memory", action="store_true")
    parser.add_argument("--memory-max", type=float, metavar="MIB", help="fail if an agent with one thread takes more")
    parser.add_argument("--seconds", type=float, default=0.3)
    parser.add_argument("--repeats", type=int, default=5)
    options = parser.parse_args()
    figures = {}
    if not options.only_memory:
        figures["gradients"] = rows = compare(options)
        if "ratio_to_peer" in rows[0]:
            figures["median_ratio"] = statistics.median(row["ratio_to_peer"] for row in rows)
            print(f"median ratio {figures['median_ratio']:.2f}, least {min(row['ratio_to_peer'] for row in rows):.2f}")
        figures["votes"] = compare_threads(options)
    folder = tempfile.mkdtemp(prefix="gradients-", dir=options.build)
    try:
        os.mkdir(f"{folder}/data")
        write_images(f"{folder}/data")
        figures["agent_peak_mib"] = {n: agent_peak_mib(options.build, folder, n, "") for n in THREADS}
        figures["agent_peak_mib_with_data_on_disk"] = agent_peak_mib(options.build, folder, 1, DATA_MEMORY)
    finally:
        shutil.rmtree(folder)
    print("peak of an agent with 30,000 images, in MiB:")
    for threads, peak in figures["agent_peak_mib"].items():
        print(f"  {threads} thread{'s' if threads > 1 else ''}: {peak:.1f}")
    on_disk = figures["agent_peak_mib_with_data_on_disk"]
    print(f"  1 thread, data.memory = \"{DATA_MEMORY}\": {on_disk:.1f}")
    if options.json:
        with open(options.json, "w") as file:
            json.dump(figures, file, indent=2)
    if options.memory_max and figures["agent_peak_mib"][1] > options.memory_max:
        sys.exit(f"an agent takes more than {options.memory_max:.0f} MiB")


if __name__ == "__main__":
    main()
