#!/usr/bin/python3
"""Measures the traffic of an idle, encrypted board, with all packets and their TCP/IP headers.

    sudo tests/bench/idle.py build/dev

The programs run in a network namespace of their own, whose counters give the bytes. The default time is one period of
the agent's messages."""

import argparse
import fcntl
import os
import socket
import struct
import sys
import tempfile
import time

sys.path.insert(0, os.path.join(os.path.dirname(__file__), "..", "lifecycle"))
from lifecycle_test import copy_programs  # noqa: E402
from retrained_fleet import RetrainedFleet, write  # noqa: E402

SIOCSIFFLAGS, IFF_UP = 0x8914, 1


def bytes_sent() -> int:
    with open("/proc/net/netstat", encoding="ascii") as file:
        names, values = (line.split() for line in file if line.startswith("IpExt:"))
    with open("/proc/net/snmp6", encoding="ascii") as file:
        return int(values[names.index("OutOctets")]) + int(dict(line.split() for line in file)["Ip6OutOctets"])


def measure(title: str, seconds: float) -> None:
    before = bytes_sent()
    time.sleep(seconds)
    count = bytes_sent() - before
    print(f"{title}: {count} bytes in {seconds:.0f} s, {count / seconds * 86400 / 1e6:.2f} MB a day", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs")
    parser.add_argument("--seconds", type=float, default=32 * 28)
    parser.add_argument("--ipv6", action="store_true")
    options = parser.parse_args()
    if "SIGNET_OWN_NETWORK" not in os.environ:
        os.environ["SIGNET_OWN_NETWORK"] = "1"
        os.execvp("unshare", ["unshare", "--net", sys.executable, "-B", *sys.argv])
    with socket.socket() as handle:
        fcntl.ioctl(handle, SIOCSIFFLAGS, struct.pack("16sH22x", b"lo", IFF_UP))
    with tempfile.TemporaryDirectory() as folder:
        copy_programs(options.programs, folder)
        fleet = RetrainedFleet(folder, folder, keys=True)
        if options.ipv6:
            fleet.address = fleet.address.replace("127.0.0.1", "[::1]")
            write(fleet.path("coordinator.toml"), f'listen = "{fleet.address}"\npage = ""\nencryption = "on"\n')
        try:
            fleet.serve()
            write(fleet.log("board"), "u,state\n1,on\n")
            fleet.switch_on("board")
            fleet.await_boards()
            time.sleep(2)
            measure("idle", options.seconds)
            assert fleet.ask("status")["agents_live"] == 1 and fleet.coordinator is not None
            fleet.coordinator.stop()
            time.sleep(10)
            measure("without a coordinator", 30)
        finally:
            fleet.close()


if __name__ == "__main__":
    main()
