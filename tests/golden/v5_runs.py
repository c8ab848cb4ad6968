"""The steps that write_runs.py took with the programs of version 5, and that v5_runs_test.py repeats."""
from __future__ import annotations

import subprocess
from typing import Any

from scene import Scene, wait_for


def serve_boards(scene: Scene, *boards: str) -> list[subprocess.Popen[bytes]]:
    """Starts their agents as the service does, and waits until they are idle."""
    def idle() -> set[str]:
        return {agent["name"] for agent in scene.ask("agents")[0]["agents"] if agent["state"] == "idle"}

    agents = [scene.start(board, scene.programs.agent, "serve", "--config", f"{board}/agent.toml", "--coordinator",
                          scene.address, STATE_DIRECTORY=str(scene.folder / board)) for board in boards]
    wait_for(lambda: idle() == set(boards), "idle boards")
    return agents


def retrain(scene: Scene, job: str) -> int:
    """The exit code of `signet start --wait`."""
    return scene.run("start", job, "--wait").returncode


def finish_short_run(scene: Scene) -> dict[str, Any]:
    """Continues the run of v5/short to its end."""
    scene.start_coordinator()
    scene.start_agents(scene.folder)
    scene.finish()
    return scene.saved_run()
