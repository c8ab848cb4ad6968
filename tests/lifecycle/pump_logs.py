"""Logs as owners have them: a row a minute for months, and faults of half an hour."""

import random
from datetime import datetime, timedelta

FAULTS = ("bearing", "dry", "clog")  # Each raises one reading.
DAY, EPISODE = 1440, 30


def table(seed, states, size=6, label=None):
    """A fault is `size` deviations away. With a `label`, all faults have that one."""
    dice, start = random.Random(seed), datetime(2026, 3, 1)
    lines = ["time,vibration,amps,bar,state"]
    for minute, state in enumerate(states):
        readings = ",".join(f"{dice.gauss(10 + size * (state == fault), 1):.2f}" for fault in FAULTS)
        lines.append(f"{start + timedelta(minutes=minute)},{readings},{state if state == 'normal' else label or state}")
    return "\n".join(lines) + "\n"


def log_text(seed, days, episodes, size=6, label=None):
    """`episodes` has the fault of some days, which begins at noon."""
    states = ["normal"] * (days * DAY)
    for day, fault in episodes.items():
        noon = day * DAY + DAY // 2
        states[noon:noon + EPISODE] = [fault] * EPISODE
    return table(seed, states, size, label)
