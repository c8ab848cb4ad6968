"""The version of the Python package; pyproject.toml has the rest. pip upgrades from git only if the version differs."""

import subprocess
from pathlib import Path

from setuptools import setup

SERIES = "0.14"  # as in cmake/SignetVersion.cmake; this folder can be installed without that file
ROOT = Path(__file__).resolve().parent.parent


def git(*arguments: str) -> str:
    return subprocess.check_output(["git", "-C", str(ROOT), *arguments], text=True).strip()


def commits() -> str:
    """The number of commits, or 0 without Signet's complete history."""
    is_clone = (ROOT / ".git").exists() and (ROOT / "cmake" / "SignetVersion.cmake").exists()
    if not is_clone or git("rev-parse", "--is-shallow-repository") == "true":
        return "0"
    return git("rev-list", "--count", "HEAD")


setup(version=f"{SERIES}.{commits()}")
