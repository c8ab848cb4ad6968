"""The runs and models of tests/golden/v2 with today's programs. Arguments: agent, coordinator, signet."""
from __future__ import annotations

import contextlib
import io
import json
import shutil
import socket
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, NamedTuple

from golden_case import GoldenTest
from scene import (ABSTAIN, BOARDS, HEADER, TRAIN, Programs, Scene, read_answer, read_message, round_of,
                   tensors_of, type_of)

GOLDEN = Path(__file__).resolve().parent / "v2"
TABLES = GOLDEN / "tables"
PROGRAMS = Programs(*(str(Path(argument).resolve()) for argument in sys.argv[1:]))
ROUNDS = range(21, 40)  # after the interruption
SKIPPED = 4

sys.path.insert(0, str(GOLDEN.parents[2] / "python"))
try:
    import numpy as np
except ImportError as error:
    print(f"skipped: {error}")
    sys.exit(SKIPPED)
import signet  # noqa: E402


class Conversation(NamedTuple):
    """What an agent and its trainer sent."""

    hello: bytes
    welcome: bytes
    answers: dict[bytes, bytes]  #: by request, in their order


def conversation_of(state: str, board: str) -> Conversation:
    stream = io.BytesIO((GOLDEN / state / f"{board}.trainer").read_bytes())
    recorded = Conversation(read_message(stream), read_message(stream), {})
    while request := read_message(stream):
        recorded.answers[request] = read_answer(stream)
    return recorded


def golden_json(path: str) -> Any:
    return json.loads((GOLDEN / path).read_text())


class SavedRuns(GoldenTest):
    def test_each_state_file_gives_the_same_answers(self) -> None:
        states = [file.parent for file in GOLDEN.glob("*/*/run.signet")]
        self.assertEqual(len(states), 6)
        for state in states:
            with self.subTest(str(state)), Scene(PROGRAMS, state) as scene:
                self.assert_contains(scene.saved_run(), json.loads((state / "answers.json").read_text()))

    def replay_trainer(self, scene: Scene, agent: socket.socket, recorded: Conversation) -> list[int]:
        """Each request must have the bytes of a recorded one. Returns the rounds that were requested."""
        rounds = []
        with agent, agent.makefile("rb") as stream:
            agent.sendall(recorded.hello)
            welcome = read_message(stream)
            self.assertEqual(HEADER.unpack_from(welcome)[:-1], HEADER.unpack_from(recorded.welcome)[:-1])
            before = json.loads(recorded.welcome[HEADER.size:])
            self.assert_contains(json.loads(welcome[HEADER.size:]), {**before, "local_rate": 0})
            while request := read_message(stream):
                if (type_of(request), round_of(request)) == (TRAIN, ROUNDS.stop):
                    # The agent may ask for this gradient before it learns that the run is over.
                    recorded.answers.setdefault(request, HEADER.pack(b"SGNT", 1, ABSTAIN, ROUNDS.stop, *[0] * 6))
                elif request not in recorded.answers:
                    scene.kill()  # The other trainers would wait for this one.
                    self.fail(f"the request of type {type_of(request)} in round {round_of(request)} has changed")
                elif type_of(request) == TRAIN:
                    rounds.append(round_of(request))
                with contextlib.suppress(BrokenPipeError):
                    agent.sendall(recorded.answers[request])
        return rounds

    def test_interrupted_runs_continue_bit_for_bit_with_their_trainers(self) -> None:
        for state in ("weights/killed", "weights/stopped"):
            with self.subTest(state), Scene(PROGRAMS, (GOLDEN / state).parent, GOLDEN / state) as scene:
                scene.start_coordinator()
                scene.start_agents()
                links = [scene.connect_trainer(board) for board in BOARDS]
                with ThreadPoolExecutor(len(BOARDS)) as pool:
                    requested = list(pool.map(self.replay_trainer, [scene] * len(BOARDS), links,
                                              [conversation_of(state, board) for board in BOARDS]))
                self.assertEqual([sorted(set(rounds)) for rounds in requested], [list(ROUNDS)] * len(BOARDS))
                scene.finish()
                self.assertEqual(tensors_of(scene.folder / "run.safetensors"),
                                 tensors_of(GOLDEN / state / "final.safetensors"))

    def test_interrupted_runs_of_the_retired_rule_end_with_their_model(self) -> None:
        for state in ("feedback/killed", "feedback/stopped"):
            with self.subTest(state), Scene(PROGRAMS, GOLDEN / "feedback", GOLDEN / state) as scene:
                self.assert_retired_run_ends(scene)
                # The first request to a trainer had the parameters of the open round.
                request = next(one for one in conversation_of(state, BOARDS[0]).answers if type_of(one) == TRAIN)
                (values,) = tensors_of(scene.folder / "run.safetensors").values()
                self.assertEqual(np.array(values, "<f4").tobytes(), request[HEADER.size:])

    def test_a_finished_run_exports_its_model_again(self) -> None:
        with Scene(PROGRAMS, GOLDEN / "windows") as scene:
            shutil.copy(GOLDEN / "windows/stopped/run.signet", scene.folder)
            scene.start_coordinator("--data", str(TABLES))
            scene.finish()
            self.assertEqual(tensors_of(scene.folder / "run.safetensors"),
                             tensors_of(GOLDEN / "windows/stopped/run.safetensors"))
            self.assert_contains(scene.ask("predict", "run.safetensors", str(TABLES / "test.csv")),
                                 golden_json("windows/predictions.json"), 1e-4)

    def test_a_finished_run_of_the_retired_rule_takes_no_more_rounds(self) -> None:
        with Scene(PROGRAMS, GOLDEN / "windows", GOLDEN / "windows/stopped") as scene:
            scene.start_coordinator("--rounds", "41", "--data", str(TABLES))
            scene.finish()
            self.assertEqual(scene.saved_run()["status"][0]["round"], 40)

    def test_a_finished_run_takes_more_rounds_and_boards_keep_their_local_layers(self) -> None:
        with Scene(PROGRAMS, GOLDEN / "local", GOLDEN / "local/stopped") as scene:
            scene.start_coordinator("--rounds", "41")
            scene.start_agents(TABLES)
            scene.finish()
            self.assertEqual(scene.saved_run()["status"][0]["round"], 41)
            for board in BOARDS:
                now = tensors_of(scene.folder / f"{board}.safetensors")
                for name, before in tensors_of(GOLDEN / f"local/stopped/{board}.safetensors").items():
                    np.testing.assert_allclose(now[name], before, atol=0.05, err_msg=f"{name} of {board}")


class Models(GoldenTest):
    def test_models_with_windows_and_with_local_layers_predict_the_same(self) -> None:
        for run, model in (("windows", "run.safetensors"), ("local", "attic.safetensors")):
            with self.subTest(run), Scene(PROGRAMS, GOLDEN / run / "stopped") as scene:
                self.assert_contains(scene.ask("predict", model, str(TABLES / "test.csv")),
                                     golden_json(f"{run}/predictions.json"), 1e-4)

    def test_an_external_model_is_loaded_and_starts_a_run(self) -> None:
        model = GOLDEN / "feedback/stopped/final.safetensors"
        (values,) = tensors_of(model).values()
        self.assertEqual(tuple(signet.load(str(model))), values)
        with Scene(PROGRAMS, GOLDEN / "feedback") as scene:
            job = scene.folder / "job.toml"
            job.write_text(job.read_text().replace('"unequal"', '"auto"'))
            shutil.copy(model, scene.folder / "start.safetensors")
            scene.start_coordinator()
            scene.start_agents()
            links = [scene.connect_trainer(board) for board in BOARDS]
            for link in links:
                link.sendall(conversation_of("feedback/stopped", BOARDS[0]).hello)
            for link in links:
                with link, link.makefile("rb") as stream:
                    read_message(stream)
                    self.assertEqual(read_message(stream)[HEADER.size:], np.array(values, "<f4").tobytes())


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
