"""A prediction service that a test starts in its folder."""

import json
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from workbench import Workbench


class Service:
    def __init__(self, test: Workbench, model: str, path: str, *options: str) -> None:
        self.test, self.output, self.errors = test, test.folder / "service.out", test.folder / "service.err"
        agent = Path(sys.argv[1], "../agent/signet-agent").resolve()
        with open(self.output, "w") as out, open(self.errors, "w") as err:
            self.process = subprocess.Popen([str(agent), "predict", model, "--follow", path, "--json", *options],
                                            cwd=test.folder, stdout=out, stderr=err)
        test.addCleanup(self.stop)
        self.wait_for_words("waiting for new samples")

    def log(self) -> str:
        return self.errors.read_text()

    def answers(self) -> list[dict[str, Any]]:
        return [json.loads(line) for line in self.output.read_text().split("\n")[:-1]]

    def wait_for(self, done: Callable[[], bool]) -> None:
        deadline = time.monotonic() + 60
        while not done():
            self.test.assertLess(time.monotonic(), deadline, self.log())
            time.sleep(0.01)

    def wait_for_words(self, words: str) -> None:
        self.wait_for(lambda: words in self.log())

    def wait_for_answers(self, count: int) -> None:
        self.wait_for(lambda: self.output.read_text().count("\n") >= count)

    def stop(self) -> None:
        self.process.terminate()
        self.process.wait()
