"""The fleet under `signet-coordinator serve`, in the folder and with the keys of its other runs."""

import json
import os
import shutil
import signal
import subprocess
from typing import Any

from fleet import Fleet, write_text
from plan import Job
from processes import LONG_S, clean_environment, require, wait_for


class Served:
    def __init__(self, fleet: Fleet) -> None:
        self.fleet = fleet
        self.desk = os.path.join(fleet.folder, "operator")
        self.control = os.path.join(fleet.home, "serve.signet.control")

    def begin(self) -> None:
        self.fleet.start_daemon("serve")

    def restart(self, how: signal.Signals) -> None:
        self.fleet.end_coordinator(how)
        self.begin()

    def command(self, *words: str) -> subprocess.CompletedProcess[str]:
        os.makedirs(self.desk, exist_ok=True)
        return subprocess.run([os.path.join(self.fleet.programs, "signet"), *words, "--control", self.control,
                               "--timeout-s", "60"], cwd=self.desk, env=clean_environment(self.desk), text=True,
                              stdin=subprocess.DEVNULL, capture_output=True, timeout=LONG_S, check=False)

    def ask(self, *words: str) -> Any:
        done = self.command(*words, "--json")
        require(done.returncode == 0, f"signet {' '.join(words)} ended with {done.returncode}: {done.stderr}")
        return json.loads(done.stdout)

    def refuses(self, code: int, complaint: str, *words: str) -> None:
        done = self.command(*words)
        require(done.returncode == code and complaint in done.stderr,
                f"signet {' '.join(words)} ended with {done.returncode}: {done.stderr}")

    def write_job(self, text: str) -> None:
        """With the test data and starting models, in a folder that the coordinator does not know."""
        for name in ("starts", "test"):
            shutil.copytree(os.path.join(self.fleet.home, name), os.path.join(self.desk, name), dirs_exist_ok=True)
        write_text(os.path.join(self.desk, "job.toml"), text)

    def start_text(self, text: str, *options: str) -> str:
        """Returns the id of the run. The operator's files are deleted afterwards."""
        self.write_job(text)
        started: str = self.ask("start", "job.toml", *options)["id"]
        shutil.rmtree(self.desk)
        return started

    def start(self, job: Job, *options: str) -> str:
        data = ["--data", "test"] if job.evaluation == "test data" else []
        return self.start_text(job.text(len(self.fleet.boards)), *data, *options)

    def await_status(self, what: str, **wanted: Any) -> Any:
        """`round` is a minimum. Boards that have ended are started again, as by their service."""
        def status() -> Any:
            require(self.fleet.coordinator.runs(), "the coordinator has ended")
            for board in self.fleet.boards:
                require(board.agent.runs() or board.agent.returncode == 0, f"{board.name} has failed")
            now = self.ask("status")
            if now["state"] not in ("ending", "ended"):
                self.fleet.start_boards()
            return now if all(now[key] >= value if key == "round" else now[key] == value
                              for key, value in wanted.items()) else None
        return wait_for(what, status, 0.1)

    def await_rounds(self, more: int = 4) -> Any:
        before = self.await_status("the run", state="collecting")
        return self.await_status("more rounds", run=before["run"], round=before["round"] + more)

    def await_idle(self, state: str) -> Any:
        return self.await_status(f"idle boards and the state {state}", state=state,
                                 agents_live=len(self.fleet.boards))

    def finish(self) -> Any:
        """Stops the run, and resumes it for a few more rounds."""
        self.ask("stop")
        rounds = self.ask("status")["round"] + 4
        self.ask("resume", "--rounds", str(rounds))
        status = self.await_idle("done")
        require(status["round"] == rounds, f"the run has ended after {status['round']} of {rounds} rounds")
        return status
