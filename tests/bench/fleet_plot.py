"""Plots the figures of fleet.py against the number of boards."""
import importlib
import os
import sys

# The title of each panel, and the key and label of its curves.
PANELS = [("processor time, µs", [("vote_us", "per vote"), ("heartbeat_us", "per heartbeat")]),
          ("memory, MB", [("memory_mb", "in a long run"), ("early_mb", "in the first rounds")]),
          ("time, s", [("restart_s", "restart"), ("round_s", "round"), ("status_s", "signet status")])]


def draw(rows: list[dict[str, float]], path: str) -> None:
    """Writes `path` with the endings .svg and .png."""
    sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "tools", "paper"))
    plots = importlib.import_module("plots")
    figure, axes = plots.panels(len(PANELS), 3.7, 3.2, share_y=False)
    for axis, (title, curves) in zip(axes, PANELS):
        for number, (key, label) in enumerate(curves):
            if key in rows[0]:
                axis.plot([row["agents"] for row in rows], [row[key] for row in rows], marker="o", label=label,
                          **plots.style(number))
        axis.set(xscale="log", xlabel="boards", title=title)
        axis.xaxis.set_major_formatter("{x:,g}")
        axis.legend()
    axes[0].set_ylim(bottom=0)
    for axis in axes[1:]:
        axis.set_yscale("log")
        axis.yaxis.set_major_formatter("{x:,g}")
    plots.save(figure, os.path.dirname(path), os.path.splitext(os.path.basename(path))[0])
