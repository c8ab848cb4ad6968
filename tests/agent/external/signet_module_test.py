"""python/signet.py with an agent that this test plays. Needs NumPy."""

import importlib.util
import json
import os
import socket
import struct
import sys
import tempfile
import threading
import unittest

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__)))))
SKIPPED = 4
HEADER = struct.Struct("<4sHHQQQQdQQ")
HELLO, WELCOME, REFUSED, TRAIN, LAST = 1, 2, 3, 4, 6

if importlib.util.find_spec("numpy") is None:
    print("NumPy is not installed")
    sys.exit(SKIPPED)
sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(ROOT, "python"))

import numpy as np  # noqa: E402  pylint: disable=wrong-import-position
import signet  # noqa: E402  pylint: disable=wrong-import-position


def square(weights, _):
    """The gradient of the mean square of the weights."""
    return signet.Part(2 * weights / len(weights), float(np.mean(weights ** 2)), 1)


class Sending(unittest.TestCase):
    def test_small_and_large_pieces_of_a_gradient_arrive_as_one(self):
        values = np.arange(200_000, dtype=np.float64)
        pieces = np.split(values, np.cumsum([3, 0, 16_000, 1000, 16_384, 1, 100_000, 16_383, 5]))
        with tempfile.TemporaryDirectory() as folder, socket.socket(socket.AF_UNIX) as listener:
            listener.bind(folder + "/agent")
            listener.listen()

            def send():
                with signet._Agent(folder + "/agent") as agent:
                    signet.Trainer(square, values.size, 1)._send_part(
                        agent, LAST, 7, signet.Part(signet._Pieces(pieces), 0.5, 9))

            trainer = threading.Thread(target=send)
            trainer.start()
            with listener.accept()[0] as connection, connection.makefile("rb") as stream:
                received = stream.read()
            trainer.join()
        self.assertEqual(received, HEADER.pack(b"SGNT", 1, LAST, 7, 0, 0, 9, 0.5, 0, 4 * values.size)
                         + values.astype("<f4").tobytes())


class Refusals(unittest.TestCase):
    """An agent that does not want a trainer."""

    def test_the_reason_arrives_even_if_the_agent_closes_the_connection_early(self):
        with tempfile.TemporaryDirectory() as folder, socket.socket(socket.AF_UNIX) as listener:
            path = folder + "/agent"
            listener.bind(path)
            listener.listen()
            greetings = []

            def refuse():
                connection, _ = listener.accept()
                with connection:
                    greetings.append(HEADER.unpack(connection.recv(HEADER.size)))
                    reason = b"not today"
                    connection.sendall(HEADER.pack(b"SGNT", 1, REFUSED, 0, 0, 0, 0, 0, 0, len(reason)) + reason)

            for _ in range(30):
                agent = threading.Thread(target=refuse)
                agent.start()
                with self.assertRaisesRegex(signet.SignetError, "^not today$"):
                    signet.Trainer(square, 3, 10, job="mine", path=path).run()
                agent.join()
        self.assertEqual({(greeting[2], greeting[5], greeting[6]) for greeting in greetings}, {(HELLO, 3, 10)})

    def test_a_welcome_needs_no_local_steps(self):
        with tempfile.TemporaryDirectory() as folder, socket.socket(socket.AF_UNIX) as listener:
            listener.bind(folder + "/agent")
            listener.listen()
            answers = []

            def ask():
                connection, _ = listener.accept()
                with connection:
                    connection.recv(HEADER.size)
                    about = json.dumps({"batch": 8, "micro_batches": 1}).encode()
                    connection.sendall(HEADER.pack(b"SGNT", 1, WELCOME, 0, 0, 3, 0, 0, 0, len(about)) + about
                                       + HEADER.pack(b"SGNT", 1, TRAIN, 0, 0, 3, 0, 0, 0, 12) + bytes(12))
                    answers.append(connection.recv(HEADER.size + 12, socket.MSG_WAITALL))

            agent = threading.Thread(target=ask)
            agent.start()
            self.assertEqual(signet.Trainer(square, 3, 10, path=folder + "/agent").run(1), 1)
            agent.join()
        self.assertEqual(len(answers[0]), HEADER.size + 12)


class Checks(unittest.TestCase):
    """Gradients beside finite differences."""

    def test_a_right_function_passes_and_a_wrong_one_does_not(self):
        at = np.array([1.0, -2.0, 0.5])
        self.assertLess(signet.Trainer(square, 3, 10).check(at), 1e-6)

        def doubled(weights, about):
            part = square(weights, about)
            return signet.Part(2 * part.gradient, part.loss, part.samples)

        self.assertAlmostEqual(signet.Trainer(doubled, 3, 10).check(at), 0.5, places=5)

    def test_a_kink_beside_the_parameters_is_no_error(self):
        def relu(weights, about):
            return signet.Part((weights > 0).astype(float), float(np.maximum(weights, 0).sum()), 1)

        self.assertLess(signet.Trainer(relu, 2, 10).check(np.array([3e-7, 0.5])), 1e-6)


if __name__ == "__main__":
    unittest.main()
