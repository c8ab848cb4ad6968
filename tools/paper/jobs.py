"""Jobs of the studies: those of jobs/, with some keys set."""

import os
import re


def shipped(root, name):
    """With the plain majority and plain inputs, which most studies are about."""
    with open(os.path.join(root, "jobs", f"{name}.toml"), encoding="utf-8") as file:
        text = with_keys(file.read(), {"data.distribution": "equal"})
    plain = {"data.normalise": "all", "training.batch": 64, "training.momentum": 0.9, "stop.rounds": 2000}
    return with_keys(text, plain) if '"whiten"' in text else text


def as_toml(value):
    if isinstance(value, bool):
        return "true" if value else "false"
    return f'"{value}"' if isinstance(value, str) else repr(value)


def with_keys(text, keys):
    """Sets {"table.key": value} in the text of a job; None takes a key out."""
    for name, value in keys.items():
        table, key = name.split(".")
        parts = re.split(r"(?m)^(?=\[)", text)
        at = next((i for i, part in enumerate(parts) if part.startswith(f"[{table}]")), None)
        if at is None:
            parts.append(f"[{table}]\n")
            at = len(parts) - 1
        parts[at] = re.sub(rf"(?m)^{key} *=.*\n", "", parts[at])
        if value is not None:
            head, _, rest = parts[at].partition("\n")
            parts[at] = f"{head}\n{key} = {as_toml(value)}\n{rest}"
        text = "".join(parts)
    return text
