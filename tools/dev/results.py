"""Counts the tests in a JUnit file of ctest, and fails unless some ran and none failed. ./dev test starts it."""
from __future__ import annotations

import argparse
import sys
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree


def outcome_of(test: ElementTree.Element) -> str:
    if test.get("status") == "run":
        return "passed"
    # ctest also lists a test as skipped if its program is missing, but then with another message.
    skipped = test.find("skipped")
    return "skipped" if skipped is not None and skipped.get("message", "").startswith("SKIP_") else "failed"


def unexpected_reason(test: ElementTree.Element, expected: tuple[str, ...]) -> str | None:
    """A skipped test prints each reason after "skipped: ", and Catch2 wraps its lines."""
    reasons = " ".join(test.findtext("system-out", "").split()).split("skipped: ")[1:] or ["it gives no reason"]
    return next((reason[:70] for reason in reasons if not reason.startswith(expected)), None)


def report_unexpected_skips(tests: list[ElementTree.Element], expected_skips: Path) -> bool:
    expected = tuple(line for line in expected_skips.read_text().splitlines() if line and not line.startswith("#"))
    lines = [f"unexpected skip: {test.get('name')} ({reason})" for test in tests
             if outcome_of(test) == "skipped" and (reason := unexpected_reason(test, expected)) is not None]
    if lines:
        print(*lines, sep="\n")
        print("add a missing package to tools/dev/packages.sh, or a limit of this machine to tests/expected_skips.txt")
    return bool(lines)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("results", type=Path, help="of ctest --output-junit; missing if ctest could not start")
    parser.add_argument("--expected-skips", type=Path, help="also fail for a skip whose reason is not in this file")
    options = parser.parse_args()

    tests = ElementTree.parse(options.results).findall("testcase") if options.results.exists() else []
    counts = Counter(outcome_of(test) for test in tests)
    has_unexpected_skips = options.expected_skips and report_unexpected_skips(tests, options.expected_skips)
    if counts["skipped"] == len(tests):
        print("no test ran")
    skips = f", {counts['skipped']} skipped" if counts["skipped"] else ""
    print(f"{counts['passed']} passed, {counts['failed']} failed{skips}")
    return 0 if counts["passed"] and not counts["failed"] and not has_unexpected_skips else 1


if __name__ == "__main__":
    sys.exit(main())
