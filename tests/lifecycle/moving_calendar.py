"""A date that a test moves while its programs run. Their monotonic clocks, and so all deadlines, stay real.

Tests that use it need the option LONG, because programs with the address sanitizer hang under libfaketime."""

import glob
import os
from pathlib import Path

from processes import require


class Calendar:
    def __init__(self, path):
        libraries = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1") + glob.glob("/usr/lib*/faketime/*MT.so.1")
        require(libraries, "this test needs the package libfaketime")
        self.path, self.days = path, 0
        self.variables = {"LD_PRELOAD": libraries[0], "FAKETIME_TIMESTAMP_FILE": path, "FAKETIME_NO_CACHE": "1",
                          "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0"}
        self.pass_days(0)

    def pass_days(self, days):
        self.days += days
        Path(self.path + "~").write_text(f"+{round(self.days * 86400)}\n")
        os.replace(self.path + "~", self.path)


def clean_up_after(pid):
    """libfaketime leaves its shared memory behind if a program is killed."""
    for name in f"faketime_shm_{pid}", f"sem.faketime_sem_{pid}":
        Path("/dev/shm", name).unlink(missing_ok=True)
