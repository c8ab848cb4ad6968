"""Train a model of your own with Signet: a PyTorch module, or any function that has a gradient.

This file needs NumPy alone, and PyTorch where train(), save() or load() get a module. It may be
copied anywhere. docs/trainer.md describes its use and the protocol.
"""
from __future__ import annotations

import copy
import functools
import hashlib
import inspect
import itertools
import json
import math
import os
import socket
import struct
import sys
import time
import warnings
import weakref
from collections.abc import Mapping
from contextlib import ExitStack, contextmanager, nullcontext, suppress
from dataclasses import dataclass
from random import Random, seed as seed_python
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any, Callable, Iterable, Iterator, NoReturn, Optional, Sequence
from typing import Tuple, Union, cast

import numpy as np

if TYPE_CHECKING:
    import torch

Array = np.ndarray
DEFAULT_SOCKET = "/run/signet-agent/trainer.sock"

_HEADER = struct.Struct("<4sHHQQQQdQQ")
_MAGIC, _VERSION = b"SGNT", 1
_HELLO, _WELCOME, _REFUSED, _TRAIN, _PART, _LAST, _ABSTAIN, _EVALUATE, _EVALUATED = range(1, 10)
_TENSORS, _DESCRIBE, _PROBE = 10, 11, 12
_HAS_TENSORS, _HAS_PROBES = 1, 2  # bits of a hello
_JOINED_BYTES_MAX = 1 << 16


class SignetError(Exception):
    """The agent refused this trainer; the message says why."""


@dataclass(frozen=True)
class Round:
    """What the agent says of the gradient that it asks for."""

    number: int
    seed: int  #: differs for each board, round and local step; draw the batch with it
    batch: int  #: samples for this gradient, as the job wants them
    micro_batches: int  #: parts of the batch from which the agent estimates the step size
    local_steps: int  #: always 1, because the agent takes any local steps itself
    local_rate: float  #: rate of these steps


@dataclass(frozen=True)
class Part:
    """The gradient of a part of the batch."""

    gradient: Array
    loss: float  #: mean over the samples
    samples: int


@dataclass(frozen=True)
class Score:
    """The result on held-out samples."""

    loss: float  #: mean over the samples
    samples: int
    correct: Optional[int] = None  #: None: the model has no accuracy


#: Returns one Part for the whole batch, or several for parts of it.
Gradient = Callable[[Array, Round], Union[Part, Iterable[Part]]]
Evaluate = Callable[[Array], Score]


class Trainer:
    """Answers an agent's requests with the gradients of a function of your own.

    gradient(parameters, round) gets a float32 array, [parameters], which is overwritten in the next
    round. An exception in it ends the trainer; return NaN as the loss to leave a round out.
    To measure the smoothness, some rounds after the first call it more than once, with the same seed.
    evaluate(parameters) judges the model on `held_out` samples that no gradient uses.
    """

    def __init__(self, gradient: Gradient, parameters: int, samples: int, *, job: str = "",
                 evaluate: Optional[Evaluate] = None, held_out: int = 0,
                 path: Optional[str] = None) -> None:
        if (evaluate is None) != (held_out == 0):
            _refuse("give both evaluate and held_out (the number of held-out samples), or neither")
        self._gradient, self._evaluate, self._held_out = gradient, evaluate, held_out
        self._parameters, self._samples, self._job = parameters, samples, job
        self._path: str = path or os.environ.get("SIGNET_TRAINER") or DEFAULT_SOCKET
        self._received = np.empty(parameters, "<f4")
        self._learner: Optional[_Learner] = None  # set by train(): the model has named tensors

    def run(self, rounds: Optional[int] = None) -> int:
        """Trains until interrupted, or for so many rounds; their number. Waits for the agent where
        it is not there, also after a restart. Raises SignetError if the agent refuses it.

        With SIGNET_TRAINER_RESTARTS=1, as in the service, a program that has waited raises
        SystemExit when the agent is there, so that it is started again and reads its data anew.
        One that has only missed a deadline stays, because its first gradient may be its slowest.
        """
        done, waits, served = 0, False, None
        while rounds is None or done < rounds:
            try:
                with _Agent(self._path) as agent:
                    if waits and agent.opened != served and os.environ.get("SIGNET_TRAINER_RESTARTS") == "1":
                        print("signet: a run needs this trainer; it ends, so that its service "
                              "starts it with the present data", flush=True)
                        raise SystemExit(0)
                    about = self._greet(agent)
                    waits, served = False, agent.opened
                    while rounds is None or done < rounds:
                        done += self._answer(agent, about) == (_TRAIN, 0)
                    self._finish(agent, about)
            except _Gone as error:
                if not waits:
                    print(f"signet: waiting for an agent at {self._path} ({error})", flush=True)
                waits = True
                time.sleep(0.5)
        return done

    def check(self, parameters: Array, *, batch: int = 32, coordinates: int = 50,
              seed: int = 1) -> float:
        """Compares the function's gradient at `parameters` with finite differences of its loss.

        Returns the largest error of `coordinates` random entries, relative to the largest gradient
        among them. The function gets float64 parameters, and the same round each time.
        """
        about = Round(0, seed, batch, 1, 1, 0.0)

        def mean(at: Array) -> Tuple[Array, float]:
            parts = [Part(np.array(part.gradient, np.float64), part.loss, part.samples)
                     for part in _parts_of(self._gradient(at, about))]
            count = sum(part.samples for part in parts)
            return (np.sum([part.gradient * part.samples for part in parts], 0) / count,
                    sum(part.loss * part.samples for part in parts) / count)

        start = np.array(parameters, np.float64).reshape(-1)
        gradient = mean(start)[0].reshape(-1)

        def slope(at: int, step: float) -> float:
            above, below = start.copy(), start.copy()
            step *= max(1.0, abs(float(start[at])))
            above[at] += step
            below[at] -= step
            return (mean(above)[1] - mean(below)[1]) / (above[at] - below[at])

        def compared(at: int) -> Tuple[float, float]:
            # The larger step may cross a kink, as of a ReLU; the smaller has more rounding error.
            value = float(gradient[at])
            return min(slope(at, 1e-6), slope(at, 1e-8), key=lambda one: abs(one - value)), value

        drawn = np.random.default_rng(seed).integers(start.size, size=coordinates)
        return _largest_error([compared(int(at)) for at in drawn])

    def _finish(self, agent: _Agent, about: dict[str, Any]) -> None:
        """If the run ends with this trainer's last round, it still needs the statistics."""
        with suppress(_Gone):
            while self._learner and self._learner.merges():
                if self._answer(agent, about, trains=False)[0] in (_TRAIN, _PROBE):
                    return

    def _greet(self, agent: _Agent) -> dict[str, Any]:
        agent.send(_HELLO, self._job.encode(), parameters=self._parameters, samples=self._samples,
                   count=self._held_out, number=_HAS_PROBES | (_HAS_TENSORS if self._learner else 0))
        kind, _, _, _, size = agent.receive_header()
        text = agent.receive_text(size)
        if kind != _WELCOME:
            raise SignetError(text)
        about: dict[str, Any] = json.loads(text)
        if self._learner:
            self._learner.connect(about["batch"])
        return about

    def _answer(self, agent: _Agent, about: dict[str, Any], trains: bool = True) -> Tuple[int, int]:
        """Handles the agent's next message. Returns its type, and the requests left in its round."""
        kind, number, seed, left, size = agent.receive_header()
        if kind == _REFUSED:
            raise SignetError(agent.receive_text(size))
        if kind == _TENSORS and self._learner:
            text = bytearray(size)
            agent.receive_into(memoryview(text))
            self._learner.adopt(json.loads(text))
            return kind, left
        if size != self._received.nbytes:
            raise SignetError(f"the agent sent {size} bytes for {self._parameters} parameters")
        agent.receive_into(self._received.data.cast("B"))
        if kind == _EVALUATE:
            self._send_score(agent, number)
        elif kind == _DESCRIBE and self._learner:
            tensors = self._learner.describe(self._received, about["batch"])
            agent.send(_TENSORS, json.dumps(tensors).encode())
        elif trains:
            # A probe leaves no trace in the buffers, or its repetition would give another gradient.
            with self._learner.keeping_state() if self._learner and kind == _PROBE else nullcontext():
                self._send_gradient(agent, about, number, seed, kind == _PROBE)
        return kind, left

    def _send_gradient(self, agent: _Agent, about: dict[str, Any], number: int, seed: int,
                       probe: bool) -> None:
        result = self._gradient(self._received, Round(
            number, seed, about["batch"], about["micro_batches"], local_steps=1, local_rate=0))
        if isinstance(result, Part):
            self._send_part(agent, _LAST, number, result)
            return
        parts = 0
        for part in result:
            if not probe or parts == 0:
                self._send_part(agent, _LAST if probe else _PART, number, part)
            parts += 1
            if probe and self._learner:
                break  # A user's generator runs to its end, because it may have to tidy up.
        if parts == 0:
            agent.send(_ABSTAIN, b"the gradient function returned nothing", number=number)
        elif not probe:
            agent.send(_LAST, b"", number=number)

    def _send_part(self, agent: _Agent, kind: int, number: int, part: Part) -> None:
        gradient: Union[Array, _Pieces] = part.gradient
        pieces = list(map(_floats, gradient.pieces if isinstance(gradient, _Pieces) else [gradient]))
        size = sum(map(len, pieces)) // 4
        if size != self._parameters:
            _refuse(f"the gradient has {size} values, but the model has {self._parameters} parameters")
        agent.send(kind, *pieces, number=number, samples=part.samples, loss=part.loss)

    def _send_score(self, agent: _Agent, number: int) -> None:
        if self._evaluate is None:
            agent.send(_ABSTAIN, b"the trainer has no held-out samples", number=number)
            return
        score = self._evaluate(self._received)
        agent.send(_EVALUATED, b"", number=number, samples=score.samples, loss=score.loss,
                   count=score.correct or 0)


class _Pieces:
    """A flat gradient in pieces, which are sent one after another, because joining them is slow."""

    def __init__(self, pieces: Sequence[Array]) -> None:
        self.pieces = pieces

    def __array__(self, dtype: Any = None, copy: Optional[bool] = None) -> Array:
        return np.concatenate(self.pieces, dtype=dtype)


class _Gone(Exception):
    """There is no agent, or none any more."""


class _Agent:
    """The connection to an agent."""

    def __init__(self, path: str) -> None:
        self._socket = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
        with suppress(OSError):  # Linux lowers the size to its limit, but other systems may refuse it.
            self._socket.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 1 << 20)
        try:
            self._socket.connect(path)
            self.opened = os.stat(path).st_mtime_ns  #: The agent opens a new socket for each run.
        except PermissionError as error:
            self._socket.close()
            raise SignetError(f"{path}: this user may not connect; put it into the group that the "
                              "socket belongs to (signet-agent for the agent's service)") from error
        except OSError as error:
            self._socket.close()
            raise _Gone(error.strerror) from error

    def __enter__(self) -> _Agent:
        return self

    def __exit__(self, *_: object) -> None:
        self._socket.close()

    def send(self, kind: int, *payload: Union[bytes, memoryview], number: int = 0,
             parameters: int = 0, samples: int = 0, loss: float = 0.0, count: int = 0) -> None:
        """Sends a header and what follows it."""
        try:
            waiting = bytearray(_HEADER.pack(_MAGIC, _VERSION, kind, number, 0, parameters,
                                             samples, loss, count, sum(map(len, payload))))
            for piece in payload:
                # Each call may wake the agent, so small pieces go together.
                if len(waiting) + len(piece) <= _JOINED_BYTES_MAX:
                    waiting += piece
                    continue
                self._socket.sendall(waiting)
                waiting = bytearray(piece if len(piece) < _JOINED_BYTES_MAX else b"")
                if not waiting:
                    self._socket.sendall(piece)
            if waiting:
                self._socket.sendall(waiting)
        except OSError as error:
            self._look_for_refusal()
            raise _Gone(error.strerror) from error

    def _look_for_refusal(self) -> None:
        """An agent that refuses a trainer says why before it closes the connection."""
        kind, _, _, _, size = self.receive_header()
        if kind == _REFUSED:
            raise SignetError(self.receive_text(size))

    def receive_into(self, into: memoryview) -> None:
        """Fills `into`."""
        while len(into) > 0:
            try:
                count = self._socket.recv_into(into)
            except OSError as error:
                raise _Gone(error.strerror) from error
            if count == 0:
                raise _Gone("the agent closed the connection")
            into = into[count:]

    def receive_header(self) -> Tuple[int, int, int, int, int]:
        """Type, round, seed, count, and the number of bytes that follow."""
        header = bytearray(_HEADER.size)
        self.receive_into(memoryview(header))
        magic, version, kind, number, seed, _, _, _, count, size = _HEADER.unpack(header)
        if magic != _MAGIC or version != _VERSION:
            raise SignetError(f"the agent uses version {version} of the trainer protocol, "
                              f"this signet.py version {_VERSION}; copy the agent's signet.py")
        return kind, number, seed, count, size

    def receive_text(self, size: int) -> str:
        """A text of `size` bytes."""
        text = bytearray(min(size, 65536))
        self.receive_into(memoryview(text))
        return text.decode("utf-8", "replace")


def _parts_of(result: Union[Part, Iterable[Part]]) -> Iterable[Part]:
    return [result] if isinstance(result, Part) else result


def _floats(values: Array) -> memoryview:
    return np.ascontiguousarray(values, "<f4").reshape(-1).data.cast("B")


def _largest_error(pairs: Sequence[Tuple[float, float]]) -> float:
    """Of pairs of a finite difference and a gradient, relative to the largest gradient."""
    return (max(abs(difference - gradient) for difference, gradient in pairs)
            / max(1e-12, max(abs(gradient) for _, gradient in pairs)))


def _refuse(why: str) -> NoReturn:
    raise ValueError(why)


def _listed(names: Sequence[str]) -> str:
    return ", ".join(names[:5]) + (", ..." if names[5:] else "")


def _warn(text: str, stacklevel: int = 3) -> None:
    warnings.warn("signet: " + text, stacklevel=stacklevel)


def board() -> Tuple[int, int]:
    """Which board this is, and of how many, from SIGNET_BOARD and SIGNET_BOARDS, which
    `signet simulate --trainer` sets; otherwise (0, 1)."""
    return int(os.environ.get("SIGNET_BOARD", "0")), int(os.environ.get("SIGNET_BOARDS", "1"))


# --- PyTorch: training ----------------------------------------------------------------------------

#: loss(model(inputs), targets), the mean over a batch, such as torch.nn.functional.cross_entropy
Loss = Callable[[Any, Any], "torch.Tensor"]

_STATISTICS = ("running_mean", "running_var")
_NORM_BATCH_MIN = 8  # BatchNorm fails on one sample, and distorts a few
_STATISTICS_BATCHES = 16
_COMPARED_SAMPLES = 256
_PREDICTED_SAMPLES = 8  # to see whether the predictions depend on a buffer
_LOSS_GAP_MAX = 0.15  # of the first loss; boards with the same classes mostly stay below it
_SHIFT_GAIN_MAX = 0.1  # of the first loss; about 0 on boards with the same classes


def train(model: torch.nn.Module, loss: Loss, data: Any, *, job: str = "", held_out: Any = None,
          path: Optional[str] = None, rounds: Optional[int] = None,
          target: Optional[str] = None, shared: Iterable[str] = ()) -> int:
    """Trains a module on `data`: a pair of tensors or arrays, a data set, or a DataLoader.

    All parameters with requires_grad take part. The boards' BatchNorm statistics are merged, and
    the rest of the state_dict gets the values of the run's model. A buffer of your own that changes
    may hold samples, so it only leaves the board if `shared` lists its name in the state_dict.
    `target` is the key of the targets in dict batches, if it is not a usual one. See Trainer.run().
    """
    learner = _Learner(model, loss, _Samples(data, target),
                       None if held_out is None else _Samples(held_out, target), shared)
    trainer = Trainer(learner.gradient, learner.weights.size, len(learner.data), job=job, path=path,
                      evaluate=learner.evaluate if learner.held_out else None,
                      held_out=len(learner.held_out or ()))
    trainer._learner = learner
    return trainer.run(rounds)


def check(model: torch.nn.Module, loss: Loss, data: Any, *, batch: int = 32, coordinates: int = 50,
          seed: int = 1, target: Optional[str] = None, shared: Iterable[str] = ()) -> float:
    """Compares the gradient that train() would send with finite differences, in float64.

    Returns the largest error of `coordinates` random entries, relative to the largest gradient
    among them. The model does not change. See Trainer.check() for a function of your own.
    """
    samples = _Samples(data, target)
    _materialise(model, samples)
    with _keeping_modes(model), _keeping_values(model, _Untrained(model).saved), _in_float64(model):
        learner = _Learner(model, loss, samples, shared=shared)
        learner.weights.hold_padding()
        learner.hold_changing_modules()

        def gradient(parameters: Array, about: Round) -> list[Part]:
            with learner.keeping_state():
                return list(learner.gradient(parameters, about))

        return Trainer(gradient, learner.weights.size, len(samples)).check(
            learner.weights.get(), batch=batch, coordinates=coordinates, seed=seed)


class _Learner:
    """Computes gradients, scores and statistics of a module at the parameters of a run."""

    def __init__(self, model: torch.nn.Module, loss: Loss, data: _Samples,
                 held_out: Optional[_Samples] = None, shared: Iterable[str] = ()) -> None:
        import torch
        _materialise(model, data)
        self._torch, self._model, self._loss = torch, model, loss
        self.data, self.held_out, self.weights = data, held_out, _Weights(model)
        self._untrained = _Untrained(model, shared)
        #: Statistics are merged, so those of the user's own layers must stay as the run has them.
        self._unshared_statistics = {name: _array(buffer) for name, buffer in _statistics(model).items()
                                     if name not in self._untrained.may_leave}
        self._fixed = _fixed_modules(model)
        if len(data) == 1:
            self._fixed += _norms(model).values()
        self._keeps_statistics = False  # whether the training uses the merged ones, which then stay
        self._first_loss: Optional[float] = None  # the scale for that decision
        self._described: Optional[Array] = None  # parameters whose merged statistics are not judged yet
        self._own_means: list[torch.Tensor] = []  # of each norm's inputs, for these parameters
        self._has_new_statistics = False
        self._train_mode()
        self._norms = [norm for norm in _norms(model).values() if norm.training]
        self._merged: Optional[dict[str, Array]] = None  # None: the run does not merge
        self._batch = 64  # until a job names its own
        self._prefixes = "", ""  # of the names in this model, and in the run
        self._run_has_state = False
        self._loss_modules: list[torch.nn.Module] = []  # these give a loss only in train mode
        self._choose_target_argument()
        self._choose_loss_modules()
        self._refuse_foreign_parameters()
        self._find_changes()
        self._refuse_hidden_state()

    @contextmanager
    def keeping_state(self) -> Iterator[None]:
        """Restores the model's modes and buffers."""
        names = [*self._untrained.saved, *_statistics(self._model)]
        with _keeping_modes(self._model), _keeping_values(self._model, names):
            yield

    def _trial(self, set_mode: Callable[[], None]) -> Optional[torch.Tensor]:
        """The loss of two samples. None if that fails: a gradient will then raise the same error,
        unless the model only needs more samples."""
        with _keeping_modes(self._model), suppress(Exception):
            _seed(0)
            set_mode()
            return self._loss_of(self.data, self.data.first_two())[0]
        return None

    def _gives_loss(self, set_mode: Callable[[], None]) -> bool:
        with self.keeping_state():
            return self._trial(set_mode) is not None

    def _choose_target_argument(self) -> None:
        """A model that computes its own loss needs the targets. Others do not get them, because
        their outputs might change."""
        def gives_loss(argument: Optional[str]) -> bool:
            self.data.target_argument = argument
            return self._gives_loss(self._train_mode)

        name = self.data.argument_for_targets(self._model)
        needs_targets = name and not gives_loss(None) and gives_loss(name)
        for samples in filter(None, (self.data, self.held_out)):
            samples.target_argument = name if needs_targets else None

    def _choose_loss_modules(self) -> None:
        """Finds how much of the model must stay in train mode for an evaluation: nothing, its
        outermost module, or all modules that are not PyTorch's own layers."""
        outermost = [self._model, getattr(self._model, "_orig_mod", self._model)]
        own = [module for module in self._model.modules() if module.training and not _is_norm(module)
               and not type(module).__module__.startswith(("torch.nn.", "torch.ao."))]
        for self._loss_modules in [], outermost, own:
            if self._gives_loss(self._eval_mode):
                return
        self._loss_modules = []

    def _refuse_foreign_parameters(self) -> None:
        with self.keeping_state():
            first, second = (_sources_of(self._trial(self._train_mode)) for _ in range(2))
        # A tensor that forward() or the loss creates is another one in each call.
        found = {key: tensor for key, tensor in first.items() if key in second}
        for key in _sources_of(self.data.batch(self.data.first_two())) if found else ():
            found.pop(key, None)
        if isinstance(self._loss, self._torch.nn.Module):
            found.update((id(p), p) for p in self._loss.parameters() if p.requires_grad)
        for parameter in self._model.parameters():
            found.pop(id(parameter), None)
        if found:
            names = _names_in(self._loss)
            listed = _listed([names.get(key, f"a tensor of shape {list(tensor.shape)}")
                              for key, tensor in found.items()])
            _refuse(f"the loss depends on trained parameters that are not the model's: {listed}. Make "
                    "them a part of the model, as in model.loss = loss, also for signet.save and "
                    "signet.load; or freeze them with requires_grad_(False)")

    def _find_changes(self) -> None:
        with self.keeping_state():
            self._trial(self._train_mode)
            self._note_changes()

    def _note_changes(self) -> None:
        """Refuses the model if its file would need a changed tensor that must not leave the board."""
        self._untrained.note_changes()
        statistics = _statistics(self._model)
        needed = [name for name, values in self._unshared_statistics.items()
                  if not _are_same(_array(statistics[name]), values)]
        needed += self._needed_among(self._untrained.staying())
        if needed:
            _refuse(f"these buffers change in training, and the predictions need them: {_listed(needed)}. "
                    "They may hold samples, so they stay on the board. If all boards and the model file "
                    f"may get their values, pass shared={needed} to signet.train() and signet.check()")

    def _needed_among(self, names: Sequence[str]) -> list[str]:
        """Those of these tensors with whose values in the model file the model would predict otherwise."""
        def predictions(from_file: Sequence[str]) -> bytes:
            with self.keeping_state(), self._torch.no_grad(), suppress(Exception):
                _set_values(self._model, {name: self._untrained.saved[name] for name in from_file})
                _seed(0)
                self._eval_mode()
                return _digest_of(self._loss_of(samples, drawn))
            return b""

        if not names:
            return []
        drawn = self.data.draw(np.random.default_rng(0), _PREDICTED_SAMPLES)
        samples = self.data.repeating(drawn)
        own = predictions([])
        if predictions(names) == own:
            return []
        return [name for name in names if predictions([name]) != own] or list(names)

    def _refuse_hidden_state(self) -> None:
        """Refuses tensors outside of the state_dict by which the training changes the predictions."""
        def evaluated() -> float:
            with self.keeping_state():
                value = self._trial(self._eval_mode)
            return math.nan if value is None else float(value.detach())

        places = _hidden_tensors(self._model)
        if not places:
            return
        old = {name: getattr(*place).detach().clone() for name, place in places.items()}
        before = evaluated()
        with self.keeping_state():
            self._trial(self._train_mode)
        after = evaluated()
        changed = [name for name, place in places.items()
                   if _digest_of(getattr(*place)) != _digest_of(old[name])]
        if not changed or math.isclose(before, after, rel_tol=1e-6):
            return
        for name in changed:
            setattr(*places[name], old[name])
        if evaluated() == before:  # Otherwise the loss is random.
            _refuse("these tensors change in training and affect the model's outputs, but are not in "
                    f"its state_dict: {_listed(changed)}. Register them with register_buffer(), "
                    "without persistent=False, and list them in shared=")

    def hold_changing_modules(self) -> None:
        """Puts modules whose buffers change into eval mode, as finite differences need it: the
        gradient of spectral normalisation, for example, treats its new vectors as constants."""
        owners = {name.rpartition(".")[0] for name in self._untrained.changing}
        self._fixed += [module for name, module in self._model.named_modules()
                        if _plain(name + ".")[:-1] in owners and module not in self._loss_modules]

    def connect(self, batch: int) -> None:
        """Forgets the names and statistics of an earlier connection, and takes the job's batch size."""
        self.weights, self._merged, self._batch = _Weights(self._model), None, batch
        self._keeps_statistics, self._first_loss, self._described = False, None, None

    def merges(self) -> bool:
        """Whether the run needs this board's statistics, or other tensors."""
        return self._merged is not None and bool(
            self._norms or (self._run_has_state and self._untrained.has_news()))

    def adopt(self, tensors: dict[str, Any]) -> None:
        """Takes the run's order of the parameters, its statistics, and the rest of its state_dict."""
        self.weights.arrange(tensors["parameters"])
        own = _prefix_of(_state(self._model))
        names = [entry["name"] for entry in tensors["parameters"]]
        self._prefixes = own, _prefix_of(names) if names else own
        tensors = _renamed(tensors, *reversed(self._prefixes))
        state, self._run_has_state = tensors.get("state", {}), "state" in tensors
        if self._run_has_state:
            self._untrained.adopt(state)
        elif self._untrained.saved or self._untrained.digest():
            _warn("the agent or the coordinator is too old to save frozen parameters and buffers, so "
                  "they need the same values wherever you train or load the model; update both")
        merged, earlier = _buffers_in(tensors), self._merged
        if earlier is None:  # after a restart, or in a continued run
            self._keeps_statistics = state.get("keeps_statistics", False)
            self._first_loss = state.get("first_loss")
        self._has_new_statistics |= earlier is not None and not all(
            name in earlier and _are_same(values, earlier[name]) for name, values in merged.items())
        self._merged = merged
        self._use_merged()

    def _use_merged(self) -> None:
        for name, buffer in _statistics(self._model).items():
            if self._merged and name in self._merged:
                _check_shape("the run's model", name, self._merged[name].shape, buffer)
                _assign(buffer, self._merged[name])
                if name in self._unshared_statistics:
                    self._unshared_statistics[name] = _array(buffer)

    def describe(self, parameters: Array, batch: int) -> dict[str, Any]:
        """The names of the parameters, and this board's statistics and buffers for them."""
        self.weights.set(parameters)
        if self._norms and not self._keeps_statistics:
            with _keeping_values(self._model, self._untrained.saved):
                _compute_statistics(self._model, self._norms, self.data, batch)
            self._described, self._has_new_statistics = parameters.copy(), False
            self._own_means = [norm.running_mean.clone() for norm in self._norms]
        self._note_changes()
        tensors: dict[str, Any] = {"buffers": _describe_statistics(self._model)}
        if self._run_has_state:
            tensors["state"] = {**self._untrained.describe(), "first_loss": self._first_loss or 0,
                                "keeps_statistics": self._keeps_statistics}
        return {**_renamed(tensors, *self._prefixes), "parameters": self.weights.describe()}

    def _judge_statistics(self, parameters: Array) -> None:
        """Batches of a few classes have other statistics than the fleet, so that BatchNorm trains
        another function than the one that will predict. The merged statistics then raise the loss."""
        self.weights.set(parameters)
        self._use_merged()
        drawn = self.data.draw(np.random.default_rng(0), _COMPARED_SAMPLES)
        merged, own = _finite_means([self._losses(drawn, batch_statistics) for batch_statistics in (False, True)])
        if math.isfinite(own):
            self._first_loss = first = self._first_loss or abs(own)
            self._keeps_statistics = (merged - own > _LOSS_GAP_MAX * first
                                      or self._gain_of_shift(drawn) > _SHIFT_GAIN_MAX * first)

    def _gain_of_shift(self, drawn: Array) -> float:
        """By how much the loss falls if each channel is shifted in its better direction, up to the
        distance between this board's mean and the merged one.

        Batch statistics remove that distance. If only it tells the boards' classes apart, the model
        never learns to use it, and is equally poor with the merged statistics.
        """
        if len(drawn) < 2 * _NORM_BATCH_MIN:
            return 0.0
        # Other samples measure the gain than have chosen the directions, so that noise gains nothing.
        choosing, measuring = np.array_split(drawn, 2)
        with _trainable_biases(self._norms) as biases:
            distances = [_distance_to_mean(norm, own) for norm, own in zip(self._norms, self._own_means)]
            self._model.zero_grad(set_to_none=True)
            self._losses(choosing, True, backward=True)
            steps = [(bias, bias.detach().clone(), distance * bias.grad.sign())
                     for bias, distance in zip(biases, distances) if bias is not None and bias.grad is not None]
            losses = []
            for share in 1, 0.25, 0:  # The last one restores the biases.
                for bias, start, step in steps:
                    bias.detach().copy_(start - share * step)
                self._torch.clear_autocast_cache()
                losses.append(self._losses(measuring, True))
        *shifted, plain = _finite_means(losses)
        return plain - min(shifted)

    def _losses(self, drawn: Array, batch_statistics: bool, backward: bool = False) -> list[float]:
        """The losses of batches of these samples, without dropout."""
        losses = []
        with self.keeping_state(), self._torch.set_grad_enabled(backward):
            _seed(0)
            self._eval_mode()
            for norm in self._norms:
                norm.training = batch_statistics
            for module in self._model.modules():
                # cuDNN has no gradient of a recurrent layer in eval mode.
                if backward and isinstance(module, self._torch.nn.RNNBase):
                    module.training = True
            for part in np.array_split(drawn, math.ceil(len(drawn) / max(self._batch, 2 * _NORM_BATCH_MIN))):
                value = self._loss_of(self.data, part)[0]
                losses.append(float(value.detach()))
                if value.requires_grad and math.isfinite(losses[-1]):
                    value.backward()
        return losses

    def _train_mode(self) -> None:
        self._model.train()
        for module in self._fixed + (self._norms if self._keeps_statistics else []):
            module.training = False

    def _eval_mode(self) -> None:
        self._model.eval()
        for module in self._loss_modules:
            module.training = True

    def gradient(self, parameters: Array, about: Round) -> Iterator[Part]:
        """The gradients of the round's micro-batches."""
        random = np.random.default_rng(about.seed)
        if self._described is not None and self._has_new_statistics:
            self._judge_statistics(self._described)
            self._described = None
        self.weights.set(parameters)
        self._train_mode()
        _seed(about.seed, self.weights.is_on_cpu())
        drawn = self.data.draw(random, max(about.batch, 2) if self._norms else about.batch)
        most = max(1, len(drawn) // _NORM_BATCH_MIN) if self._norms else len(drawn)
        return map(self._backward, np.array_split(drawn, min(about.micro_batches, most)))

    def _backward(self, indices: Array) -> Part:
        self.weights.clear_gradient()
        value = self._loss_of(self.data, indices)[0]
        value.backward()
        loss = float(value.detach())
        if not math.isfinite(loss):  # A running average would never recover from this batch.
            self._untrained.reset()
        return Part(cast(Array, self.weights.gradient()), loss, len(indices))

    def _loss_option(self, name: str, default: Any) -> Any:
        """An attribute of a loss module, or a keyword of a functools.partial."""
        return getattr(self._loss, "keywords", {}).get(name, getattr(self._loss, name, default))

    def _loss_of(self, samples: _Samples, indices: Array) -> Tuple[torch.Tensor, Any, Any]:
        """The mean loss of these samples, their outputs, and their targets."""
        outputs, targets = samples.forward(self._model, indices)
        function = self._loss.func if isinstance(self._loss, functools.partial) else self._loss
        takes_tensor = (getattr(function, "__module__", None) or "").startswith("torch.nn.")
        value = self._loss(_widened(_main_output(outputs) if takes_tensor else outputs, targets), targets)
        if value is None:
            _refuse("the loss is None; to compute it in forward(), take the targets there as `labels`")
        if not self._torch.is_tensor(value) or value.numel() != 1:
            _refuse("the loss must be a tensor with one number; return the mean over the batch")
        is_sum = self._loss_option("reduction", None) == "sum"
        return value / len(indices) if is_sum else value, outputs, targets

    def evaluate(self, parameters: Array) -> Score:
        """Loss and, for classes, correct answers on the held-out samples."""
        assert self.held_out is not None
        self.weights.set(parameters)
        self._use_merged()
        self._untrained.note_saved_changes()
        count, total = len(self.held_out), 0.0
        batch = max(self._batch, _NORM_BATCH_MIN) if self._norms else self._batch
        accuracy = _Accuracy(self._loss_option("ignore_index", -100))
        with self.keeping_state(), self._torch.no_grad():
            for part in np.array_split(np.arange(count), math.ceil(count / batch)):
                self._eval_mode()
                self._untrained.reset()  # Observers of quantisation also change in eval mode.
                value, outputs, targets = self._loss_of(self.held_out, part)
                if self._loss_modules:  # Its predictions need eval mode, which it may not support.
                    with suppress(Exception):
                        outputs = self.held_out.forward(self._model.eval(), part)[0]
                total += float(value) * len(part)
                accuracy.add(_main_output(outputs), targets, float(value))
        share = accuracy.share()
        return Score(total / count, count, None if share is None else round(share * count))


def _finite_means(rows: Sequence[Sequence[float]]) -> list[float]:
    """The mean of each row, without the columns that have a value that is not finite."""
    table = np.array(rows)
    table = table[:, np.isfinite(table).all(0)]
    return [float(row.mean()) if row.size else math.nan for row in table]


def _seed(seed: int, is_on_cpu: bool = False) -> None:
    """Data sets may augment with any of these, so the workers of a DataLoader seed them too."""
    import torch
    # torch.manual_seed() saves a traceback for each absent device, which takes longer than a small gradient.
    generators: Any = torch.default_generator if is_on_cpu and not _has_accelerator() else torch
    for set_seed in generators.manual_seed, np.random.seed, seed_python:
        set_seed(seed & 0x7FFFFFFF)


@functools.lru_cache(maxsize=None)
def _has_accelerator() -> bool:
    import torch
    kinds = (torch.cuda, getattr(torch.backends, "mps", None), getattr(torch, "xpu", None),
             getattr(torch, "accelerator", None))
    return any(kind is not None and kind.is_available() for kind in kinds)


def _sources_of(values: Any) -> dict[int, torch.Tensor]:
    """The tensors to which the gradient of these values would flow, by their id."""
    tensors = [value for value in _leaves(values) if getattr(value, "requires_grad", False)]
    found = {id(tensor): tensor for tensor in tensors if tensor.grad_fn is None}
    nodes, seen = [tensor.grad_fn for tensor in tensors], set()
    while nodes:
        node = nodes.pop()
        if node is not None and node not in seen:
            seen.add(node)
            nodes += [earlier for earlier, _ in node.next_functions]
            if hasattr(node, "variable"):
                found[id(node.variable)] = node.variable
    return found


def _names_in(loss: Any) -> dict[int, str]:
    """The names of the objects that a loss refers to, and of their parameters, by their id."""
    import torch
    objects = {"loss": getattr(loss, "__self__", loss), **getattr(loss, "keywords", {})}
    if inspect.isfunction(loss):
        variables = inspect.getclosurevars(loss)
        objects.update({**variables.globals, **variables.nonlocals})
    names = {id(value): name for name, value in objects.items()}
    for name, value in objects.items():
        if isinstance(value, torch.nn.Module):
            names.update((id(p), path) for path, p in value.named_parameters(name))
    return names


class _Weights:
    """The trained parameters of a module as one flat array.

    Votes move even coordinates without a gradient, so the padding rows of embeddings are restored.
    """

    def __init__(self, model: torch.nn.Module) -> None:
        self._model, self._tensors = model, _trained(model)
        if not self._tensors:
            _refuse("the model has no parameter with requires_grad")
        self.size = sum(tensor.numel() for tensor in self._tensors.values())
        modules: Iterable[Any] = model.modules()
        # Both by the id of the tensor: the number of its padding row, and the values of that row.
        self._padding = {id(module.weight): module.padding_idx for module in modules
                         if getattr(module, "padding_idx", None) is not None
                         and hasattr(module, "weight")}
        self._rows: Optional[dict[int, Array]] = None

    def hold_padding(self) -> dict[int, Array]:
        """Keeps padding rows at the values of the next set(); returns those known so far."""
        self._rows = self._rows or {}
        return self._rows

    def arrange(self, entries: Sequence[dict[str, Any]]) -> None:
        """Takes the names and order of the run. Without any, the order is that of the module."""
        rows = self.hold_padding()
        if entries:
            self._tensors = _match("model.start of the job",
                                   {entry["name"]: entry["shape"] for entry in entries}, self._model)
        for entry in entries:
            if "values" in entry:
                rows[id(self._tensors[entry["name"]])] = np.array(entry["values"], np.float32)

    def describe(self) -> list[dict[str, Any]]:
        """Names, shapes and padding rows, as in the protocol."""
        entries: list[dict[str, Any]] = []
        for name, tensor in self._tensors.items():
            entries.append({"name": name, "shape": list(tensor.shape)})
            if id(tensor) in self._padding:
                row = self._padding[id(tensor)]
                entries[-1].update(fixed_row=row, values=_json_values(tensor[row]))
        return entries

    def set(self, parameters: Array) -> None:
        """Copies a flat array into the module."""
        at = 0
        for tensor in self._tensors.values():
            _assign(tensor, parameters[at:at + tensor.numel()])
            at += tensor.numel()
            if self._rows is not None and id(tensor) in self._padding:
                row = tensor.detach()[self._padding[id(tensor)]]
                _assign(row, self._rows.setdefault(id(tensor), _array(row)))

    def get(self) -> Array:
        """The module's parameters as a flat array."""
        return np.concatenate([_view(tensor).ravel() for tensor in self._tensors.values()])

    def is_on_cpu(self) -> bool:
        """Whether no trained parameter is on another device."""
        return all(tensor.device.type == "cpu" for tensor in self._tensors.values())

    def clear_gradient(self) -> None:
        """Like zero_grad(), whose search for the parameters is slow, unless the model has its own."""
        import torch
        if getattr(self._model.zero_grad, "__func__", None) is not torch.nn.Module.zero_grad:
            self._model.zero_grad(set_to_none=True)
        for tensor in self._tensors.values():
            tensor.grad = None

    def gradient(self) -> _Pieces:
        """Their gradient, which shares the memory of PyTorch's."""
        parts = []
        for tensor in self._tensors.values():
            part = np.zeros(tensor.shape, np.float32) if tensor.grad is None else _view(tensor.grad)
            if id(tensor) in self._padding and (np.abs(part[self._padding[id(tensor)]]) > 0).any():
                del self._padding[id(tensor)]  # a layer with tied weights trains this row
            parts.append(part.ravel())
        return _Pieces(parts)


# --- PyTorch: modules and their statistics --------------------------------------------------------

def _array(tensor: torch.Tensor) -> Array:
    """A copy of the values as a dense array; float16 and bfloat16 become float32."""
    return _view(tensor.detach().clone())


def _view(tensor: torch.Tensor) -> Array:
    """The same, if possible without a copy. PyTorch can never resize that tensor afterwards."""
    tensor = (tensor.to_dense() if tensor.is_sparse else tensor).detach().cpu().resolve_conj()
    short = tensor.is_floating_point() and tensor.element_size() < 4
    return (tensor.float() if short else tensor).numpy()


def _assign(tensor: torch.Tensor, values: Array) -> None:
    import torch
    tensor.detach().copy_(torch.from_numpy(values).reshape(tensor.shape))
    torch.clear_autocast_cache()  # torch.autocast would go on using its copy of the old values


def _json_values(tensor: torch.Tensor) -> list[Optional[float]]:
    return [value if math.isfinite(value) else None for value in _array(tensor).ravel().tolist()]


def _plain(name: str) -> str:
    """The name without the prefix that torch.compile adds."""
    return name.replace("_orig_mod.", "")


def _trained(model: torch.nn.Module) -> dict[str, torch.Tensor]:
    if _is_lazy(model):
        _refuse("the model has lazy layers without a size; call it once with a batch first")
    trained = {_plain(name): p for name, p in model.named_parameters() if p.requires_grad}
    complex_ones = [name for name, p in trained.items() if p.is_complex()]
    if complex_ones:
        _refuse(f"complex parameters cannot be trained: {_listed(complex_ones)}. Store them as "
                "torch.view_as_real(values), and use torch.view_as_complex() in forward()")
    return dict(trained)


def _is_lazy(model: torch.nn.Module) -> bool:
    from torch.nn.parameter import is_lazy
    return any(map(is_lazy, (*model.parameters(), *model.buffers())))


def _materialise(model: torch.nn.Module, data: _Samples) -> None:
    """Gives lazy layers their size, and refuses what cannot be trained at all."""
    if len(data) == 0:
        _refuse("the data set is empty")
    with _keeping_modes(model):
        try:
            model.eval()
        except NotImplementedError:
            _refuse("the model has no train and eval modes, as after torch.export; train the module "
                    "that it was exported from, and export that afterwards")
        if _is_lazy(model):
            data.forward(model, data.first_two())


def _frozen_modules(model: torch.nn.Module) -> set[torch.nn.Module]:
    """The modules whose parameters are all frozen, and their parts."""
    return {part for module in model.modules()
            if {p.requires_grad for p in module.parameters()} == {False} for part in module.modules()}


def _fixed_modules(model: torch.nn.Module) -> list[torch.nn.Module]:
    """The modules that stay in eval mode during training.

    eval() on the whole model is usually left over from loading or testing it, so it only counts for
    frozen modules.
    """
    frozen = _frozen_modules(model)
    return [module for module in model.modules()
            if (module in frozen and _is_norm(module))
            or (not module.training and (model.training or module in frozen))]


def _is_norm(module: torch.nn.Module) -> bool:
    return all(getattr(module, name, None) is not None for name in _STATISTICS)


def _norms(model: torch.nn.Module) -> dict[str, Any]:
    """The layers with running statistics that are not frozen. A model that is frozen as a whole is
    meant for predictions, and needs all of them."""
    frozen = _frozen_modules(model)
    return {name: module for name, module in model.named_modules()
            if _is_norm(module) and (module not in frozen or model in frozen)}


def _statistics(model: torch.nn.Module) -> dict[str, torch.Tensor]:
    return {_plain(f"{name}.{kind}".lstrip(".")): getattr(norm, kind)
            for name, norm in _norms(model).items() for kind in _STATISTICS}


def _describe_statistics(model: torch.nn.Module) -> list[dict[str, Any]]:
    return [{"name": name, "shape": list(buffer.shape), "values": _json_values(buffer)}
            for name, buffer in _statistics(model).items()]


def _buffers_in(tensors: dict[str, Any]) -> dict[str, Array]:
    return {entry["name"]: np.array(entry["values"], np.float32).reshape(entry["shape"])
            for entry in tensors.get("buffers", ())}


def _compute_statistics(model: torch.nn.Module, norms: Sequence[Any], data: _Samples,
                        batch: int) -> None:
    """Sets running statistics to their mean over some batches, without dropout.

    The running averages of the training lag behind the parameters. They would also reveal samples,
    because the coordinator knows which ones each round has drawn.
    """
    import torch
    norms = [norm for norm in norms if getattr(norm, "momentum", 0) != 0]
    if not norms:
        return
    before = list(map(_stacked_statistics, norms))
    # Zero keeps all digits of the result. But a layer that is fused for quantisation divides its
    # weights by the running deviation before it rounds them, so it needs a true one.
    fused = [getattr(module, "bn", None) for module in model.modules() if hasattr(module, "weight_fake_quant")]
    starts = [old if norm in fused else np.zeros_like(old) for norm, old in zip(norms, before)]
    found: list[list[Array]] = [[] for _ in norms]
    batch = max(batch, 2 * _NORM_BATCH_MIN)
    with _keeping_modes(model), torch.no_grad():
        chosen = data.secret_subset(_STATISTICS_BATCHES * batch)
        model.eval()
        for part in np.array_split(chosen, math.ceil(len(chosen) / batch)):
            for norm, start in zip(norms, starts):
                norm.training = True
                _set_statistics(norm, start)
                if getattr(norm, "num_batches_tracked", None) is not None:
                    norm.num_batches_tracked.zero_()
            data.forward(model, part)
            for norm, start, batches in zip(norms, starts, found):
                # A running average moves by this share of its distance to the batch's statistics.
                calls = max(1, int(getattr(norm, "num_batches_tracked", 1)))
                share = 1 if norm.momentum is None else 1 - (1 - norm.momentum) ** calls
                moved = _stacked_statistics(norm) - start
                # Nothing has moved if the layer was not called.
                if moved.any() and np.isfinite(moved).all():
                    batches.append(start + moved / share)
    for norm, batches, old in zip(norms, found, before):
        mean, variance = np.mean(batches or [old], 0)
        _set_statistics(norm, (mean, variance.clip(0)))


def _stacked_statistics(norm: Any) -> Array:
    return np.stack([_array(getattr(norm, kind)) for kind in _STATISTICS])


def _set_statistics(norm: Any, statistics: Iterable[Array]) -> None:
    for kind, values in zip(_STATISTICS, statistics):
        _assign(getattr(norm, kind), values)


def _distance_to_mean(norm: Any, mean: torch.Tensor) -> torch.Tensor:
    """For each channel, how far `mean` is from the running mean, in the units of the layer's output."""
    distance = (mean - norm.running_mean) / (norm.running_var + getattr(norm, "eps", 1e-5)).sqrt()
    weight = getattr(norm, "weight", None)
    return (distance if weight is None else distance * weight.detach()).abs()


@contextmanager
def _trainable_biases(norms: Sequence[Any]) -> Iterator[list[Optional[torch.Tensor]]]:
    """For each layer, a tensor with a gradient that shifts its channels. If one of PyTorch's layers has
    no bias, or a frozen or computed one, a hook adds zeros to its outputs. Others then get None."""
    import torch

    def bias_of(norm: Any) -> Optional[torch.Tensor]:
        bias: Optional[torch.Tensor] = getattr(norm, "bias", None)
        if bias is not None and bias.requires_grad and bias.is_leaf and bias.shape == norm.running_mean.shape:
            return bias
        if not type(norm).__module__.startswith("torch.nn."):
            return None
        lent = torch.zeros_like(norm.running_mean, requires_grad=True)
        hooks.enter_context(norm.register_forward_hook(
            lambda _, __, outputs: outputs + lent.to(outputs.dtype).view(-1, *[1] * (outputs.ndim - 2))))
        return lent

    with ExitStack() as hooks:
        yield list(map(bias_of, norms))


@contextmanager
def _keeping_modes(model: torch.nn.Module) -> Iterator[None]:
    """Restores the train and eval modes, and PyTorch's random state."""
    import torch
    modes = [(module, module.training) for module in model.modules()]
    try:
        with torch.random.fork_rng(devices=[]):
            yield
    finally:
        for module, training in modes:
            module.training = training


@contextmanager
def _in_float64(model: torch.nn.Module) -> Iterator[None]:
    """Computes in float64, even where the model calls float() or the loss has float32 weights."""
    import torch

    def widen(value: Any) -> Any:
        if isinstance(value, torch.dtype) and value.is_floating_point:
            return torch.float64
        return value.double() if torch.is_tensor(value) and value.is_floating_point() else value

    class Float64(torch.overrides.TorchFunctionMode):
        """Widens the arguments and results of all operations."""

        def __torch_function__(self, func: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
            if getattr(func, "__name__", "") in ("float", "half", "bfloat16"):
                return args[0].double()
            result = func(*_map(widen, args), **_map(widen, kwargs or {}))
            return widen(result)

    # Swaps the values instead of copying the model, which fails for TorchScript and weight_norm.
    saved = [(t, t.data, t.grad) for t in (*model.parameters(), *model.buffers())]
    buffers = [(module, *named) for module in model.modules() for named in module.named_buffers(recurse=False)]
    try:
        for tensor, values, _ in saved:
            tensor.grad, tensor.data = None, widen(values.clone())
        with Float64():
            yield
    finally:
        for tensor, values, gradient in saved:
            tensor.data, tensor.grad = values, gradient
        for module, name, buffer in buffers:  # forward() may have assigned a wide tensor instead.
            setattr(module, name, buffer)


# --- PyTorch: the rest of the state_dict ----------------------------------------------------------

_SAVED_VALUES_MAX = 500_000
_TENSORS_BYTES_MAX = 3 << 20  # of a `tensors` message, in which each tensor counts a little more
_TENSOR_OVERHEAD = 256
#: The buffers that PyTorch's own mechanisms change, by the Python module that defines their layers.
_MECHANISMS = {
    "torch.nn.modules.batchnorm": _STATISTICS,
    "torch.nn.modules.instancenorm": _STATISTICS,
    "torch.nn.utils.parametrizations": ("_u", "_v"),
    "torch.ao.quantization": ("min_val", "max_val", "histogram", "scale", "zero_point", "eps",
                              "observer_enabled", "fake_quant_enabled"),
}


class _Untrained:
    """The entries of a state_dict besides the trained parameters and BatchNorm's statistics.

    Those in `saved` go into the model file. The others are too large for it, or no plain tensors.
    They must never change, and the file has their digest. Buffers, and values that the training has
    changed, may contain samples, so they only leave the board if their name is in `may_leave`.
    """

    def __init__(self, model: torch.nn.Module, shared: Iterable[str] = ()) -> None:
        self._model, self.may_leave = model, _names_that_may_leave(model, shared)
        entries = _untrained_entries(model)
        #: By name: the values of the run's model, or else those from before the training.
        self.saved = {name: _array(entries[name]) for name in _names_to_save(model, entries)}
        self._digests = {name: _digest_of(value) for name, value in entries.items()
                         if name not in self.saved}
        self.changing: set[str] = set()  #: those of `saved` that are known to change
        self._in_run: set[str] = set()
        self._changing_in_run: set[str] = set()

    def digest(self) -> str:
        """Of the entries that are not saved; empty without any."""
        return _joint_digest(self._digests)

    def staying(self) -> list[str]:
        """The changing tensors whose values stay on the board."""
        return sorted(self.changing - self.may_leave)

    def _reported(self) -> set[str]:
        """The tensors that describe() lists as changing. The run expects all that it knows as such."""
        return (self.changing & self.may_leave) | self._changing_in_run

    def has_news(self) -> bool:
        """Whether describe() has any tensor."""
        return bool(self._reported() or self.saved.keys() - self._in_run)

    def adopt(self, state: Mapping[str, Any]) -> None:
        """Takes the values of the run's model."""
        remedy = ("write model.start with signet.save() from the model that you train; if the job "
                  "continues an earlier model, start it with --fresh")
        if state["frozen_digest"] not in ("", self.digest()):
            _refuse_frozen_part("the run's model", list(self._digests), "load the same weights on all "
                                "boards, and " + remedy)
        values, entries = _state_in(state), _state(self._model)
        unknown = [name for name in values if name not in self.saved]
        if unknown:
            _refuse(f"the run's model has the untrained tensors {_listed(unknown)}, but this model "
                    f"has not; {remedy}")
        for name in values:
            if _is_parameter(entries[name]):
                _check_shape("the run's model", name, values[name].shape, entries[name])
        self._in_run = set(values)
        self._changing_in_run = {entry["name"] for entry in state["changing"]}
        self.changing |= self._changing_in_run
        self._check_constants([name for name in self.saved
                               if name not in self.changing and not _is_parameter(entries[name])], values)
        with _keeping_values(self._model, self.staying()):
            _set_values(self._model, values)
            self.saved.update((name, _array(entries[name])) for name in values)

    def _check_constants(self, buffers: Sequence[str], values: Mapping[str, Array]) -> None:
        """A program may have filled these buffers from the board's data. `values` are those of the run."""
        filled = [name for name in buffers if not _is_blank(self.saved[name])]
        lacking = [name for name in filled if name not in values and name not in self.may_leave]
        if lacking:
            _refuse(f"the run's model lacks the buffers {_listed(lacking)}, whose values would have to leave "
                    "the board. Fill them before signet.save() writes model.start. If they may reach all "
                    "boards, list them in `shared`; if each board has its own, register them with persistent=False")
        other = [name for name in filled if name in values and not _are_close(self.saved[name], values[name])]
        unset = [name for name in other if _is_blank(values[name])]
        if unset:
            _refuse(f"the run's model has only zeros or ones in the buffers {_listed(unset)}, which would replace "
                    "this program's values. Fill them before signet.save() writes model.start; if each board "
                    "has its own, register them with persistent=False")
        replaced = [name for name in other if name not in self.may_leave]
        if replaced:
            _warn(f"the values of the run's model replace this program's in the buffers {_listed(replaced)}; if "
                  "each board has its own, register them with persistent=False")

    def reset(self) -> None:
        """Gives the changing tensors the values of the run's model."""
        _set_values(self._model, {name: self.saved[name] for name in self.changing})

    def describe(self) -> dict[str, Any]:
        """As in the protocol: the tensors that change, and those that the run lacks."""
        entries, reported = _state(self._model), self._reported()

        def entry_of(name: str) -> dict[str, Any]:
            if name not in self.changing:
                return _described(name, self.saved[name])
            if name in self.may_leave:
                return _described(name, _array(entries[name]))
            # Even the values from before the training may be samples, unless they came from the run.
            return _described(name, self.saved[name] if name in self._in_run else np.zeros_like(self.saved[name]))

        return {"constants": [entry_of(name) for name in self.saved
                              if name not in self._in_run and name not in reported],
                "changing": [entry_of(name) for name in self.saved if name in reported],
                "frozen_digest": self.digest()}

    def note_changes(self) -> None:
        """Like note_saved_changes(), but refuses a change that the model file could not hold."""
        entries = _untrained_entries(self._model)
        others = [name for name in entries if name not in self.saved]
        new = [name for name in others if name not in self._digests]
        if new:
            _refuse(f"the state_dict gets these entries only in training: {_listed(new)}. A new model "
                    "could not load them, so create them in __init__()")
        changed = [name for name in others if _digest_of(entries[name]) != self._digests[name]]
        if changed:
            _refuse(f"these entries of the state_dict change in training: {_listed(changed)}. The model "
                    f"file holds only dense tensors with up to {_SAVED_VALUES_MAX:,} values in all "
                    "besides the trained parameters. Make them buffers of that size; if predictions "
                    "do not need them, register them with persistent=False")
        self.note_saved_changes()

    def note_saved_changes(self) -> None:
        """Adds to `changing`."""
        entries = _state(self._model)
        self.changing.update(name for name, values in self.saved.items()
                             if not _are_same(_array(entries[name]), values))


def _names_that_may_leave(model: torch.nn.Module, shared: Iterable[str]) -> set[str]:
    """The names of the tensors that `shared` lists, and of the buffers of PyTorch's own mechanisms."""
    entries = {_plain(name): value for name, value in model.state_dict(keep_vars=True).items()}
    listed = list(map(_plain, [shared] if isinstance(shared, str) else shared))
    unknown = [name for name in listed if name not in entries]
    if unknown:
        _refuse(f"shared lists {_listed(unknown)}, which the model's state_dict lacks; use the names of "
                "model.state_dict()")
    allowed = {id(entries[name]) for name in listed}
    for module in model.modules():
        names = _mechanism_buffers(module)
        allowed.update(id(buffer) for name, buffer in module.named_buffers(recurse=False) if name in names)
    return {name for name, value in entries.items() if id(value) in allowed}


def _mechanism_buffers(module: Any) -> list[str]:
    """The names of the buffers that PyTorch itself may change in this module; a subclass may have more."""
    import torch
    from torch.nn.utils.spectral_norm import SpectralNorm
    if isinstance(module, torch.jit.ScriptModule):
        sources = [module._c._type().qualified_name().partition("__torch__.")[2]]
    else:
        sources = [kind.__module__ for kind in type(module).__mro__]
    spectral = [hook.name for hook in module._forward_pre_hooks.values() if isinstance(hook, SpectralNorm)]
    return [*(name + vector for name in spectral for vector in ("_u", "_v")),
            *(name for source, names in _MECHANISMS.items() for name in names
              if any(one.startswith(source) for one in sources))]


def _state(model: torch.nn.Module) -> dict[str, Any]:
    """The state_dict with each tensor once. BatchNorm's counter is left out: no output needs it."""
    import torch
    entries, state, seen = model.state_dict(keep_vars=True), {}, set()
    for name, value in entries.items():
        is_counter = (name.endswith("num_batches_tracked")
                      and name.replace("num_batches_tracked", "running_mean") in entries)
        if not is_counter and not (torch.is_tensor(value) and id(value) in seen):
            state[_plain(name)] = value
        seen.add(id(value))
    return state


def _untrained_entries(model: torch.nn.Module) -> dict[str, Any]:
    merged = set(map(id, (*_trained(model).values(), *_statistics(model).values())))
    return {name: value for name, value in _state(model).items() if id(value) not in merged}


def _names_to_save(model: torch.nn.Module, entries: Mapping[str, Any]) -> list[str]:
    """The dense parameters and buffers, without the largest ones if there are too many values.
    The frozen part counts as one, because a piece of a backbone would be of no use."""
    import torch
    own = set(map(id, (*model.parameters(), *model.buffers())))
    frozen = set(map(id, model.parameters())) | {
        id(getattr(module, kind)) for module in model.modules() if _is_norm(module) for kind in _STATISTICS}
    groups: dict[str, dict[str, torch.Tensor]] = {}
    for name, value in entries.items():
        if (id(value) in own and value.layout == torch.strided and not value.is_quantized
                and _array(value.new_empty(0)).dtype in _DTYPE_NAMES):
            groups.setdefault("" if id(value) in frozen else name, {})[name] = value

    def size(name: str, tensor: torch.Tensor, value_bytes: int) -> int:
        return _TENSOR_OVERHEAD + len(name.encode()) + 4 * tensor.ndim + value_bytes * tensor.numel()

    room = (_TENSORS_BYTES_MAX - sum(size(name, p, 0) for name, p in _trained(model).items())
            - sum(size(name, buffer, 4) for name, buffer in _statistics(model).items()))
    values = _SAVED_VALUES_MAX
    chosen: set[str] = set()
    for group in sorted(groups.values(), key=lambda group: sum(t.numel() for t in group.values())):
        values -= sum(tensor.numel() for tensor in group.values())
        room -= sum(size(name, t, _array(t.new_empty(0)).itemsize) for name, t in group.items())
        if values >= 0 and room >= 0:
            chosen.update(group)
    return [name for name in entries if name in chosen]


def _digest_of(value: Any) -> bytes:
    """Of the contents of an entry of a state_dict. Wider floats with the same values give the same."""
    import torch
    digest = hashlib.sha256()

    def add(item: Any) -> None:
        if isinstance(item, Mapping):
            add(sorted(item.items(), key=lambda pair: repr(pair[0])))
        elif isinstance(item, (tuple, list)):
            for part in item:
                add(part)
        elif torch.is_tensor(item) and item.is_quantized:
            add(item.dequantize())
        elif torch.is_tensor(item) and item.layout != torch.strided:
            sparse = (item if item.is_sparse else item.to_sparse_coo()).coalesce()
            add((sparse.indices(), sparse.values()))
        elif torch.is_tensor(item) or isinstance(item, np.ndarray):
            values = (item if isinstance(item, np.ndarray) else _array(item)).ravel()
            for piece in np.array_split(values, 1 + values.size // (1 << 18)):
                digest.update((piece.astype("<f8") if piece.dtype.kind == "f" else piece).tobytes())
        elif isinstance(item, torch.ScriptObject):  # the packed weights of a quantised layer
            add(item.__getstate__())
        elif type(item).__repr__ is object.__repr__:  # which would show an address
            add(getattr(item, "__dict__", None))
        else:
            digest.update(repr(item).encode() + b",")

    add(value)
    return digest.digest()


def _joint_digest(digests: Mapping[str, bytes]) -> str:
    return hashlib.sha256(b"".join(map(digests.__getitem__, sorted(digests)))).hexdigest() if digests else ""


def _refuse_frozen_part(source: str, names: Sequence[str], remedy: str) -> NoReturn:
    _refuse(f"{source}: has another frozen part than this model ({_listed(names) or 'which has none'}). "
            f"A model file holds only the digest of such a part; {remedy}")


def _described(name: str, values: Array) -> dict[str, Any]:
    return {"name": name, "dtype": _DTYPE_NAMES[values.dtype], "shape": list(values.shape),
            "data": values.tobytes().hex()}


def _state_in(state: Mapping[str, Any]) -> dict[str, Array]:
    """The inverse of _described(). In a model file, an entry only names a tensor of that file."""
    return {entry["name"]: np.frombuffer(bytearray.fromhex(entry["data"]), _DTYPES[entry["dtype"]])
            .reshape(entry["shape"]) for entry in _entries_in(state) if "data" in entry}


def _entries_in(state: Mapping[str, Any]) -> list[dict[str, Any]]:
    return [*state.get("constants", ()), *state.get("changing", ())]


def _prefix_of(names: Iterable[str]) -> str:
    """The prefix of DataParallel, if all names have it."""
    return "module." if all(_plain(name).startswith("module.") for name in names) else ""


def _renamed(tensors: Mapping[str, Any], old: str, new: str) -> dict[str, Any]:
    """A `tensors` message whose buffers and state have another prefix."""
    def entry_of(entry: Mapping[str, Any]) -> dict[str, Any]:
        name = _plain(entry["name"])
        return {**entry, "name": new + name[len(old):] if name.startswith(old) else name}

    return {key: _renamed(value, old, new) if key == "state" else
            list(map(entry_of, value)) if key in ("buffers", "constants", "changing") else value
            for key, value in tensors.items()}


def _is_parameter(tensor: torch.Tensor) -> bool:
    import torch
    return isinstance(tensor, torch.nn.Parameter)


def _are_same(one: Array, other: Array) -> bool:
    return one.shape == other.shape and one.tobytes() == other.tobytes()


def _are_close(one: Array, other: Array) -> bool:
    """True if they may be the same values in two precisions."""
    return one.shape == other.shape and bool(np.allclose(one, other, rtol=1e-2, equal_nan=True))


def _is_blank(values: Array) -> bool:
    """True for the usual values of a buffer that has not been filled."""
    return bool((values == 0).all() or (values == 1).all())


def _replace(tensor: torch.Tensor, values: Array) -> None:
    """Sets an untrained tensor. A buffer may get another shape, as those of quantisation do."""
    import torch
    if _are_same(_array(tensor), values):
        return
    new = torch.tensor(values)
    same_kind = new.is_floating_point() == tensor.is_floating_point()
    # No copy into the old values, which may be a view of another tensor.
    tensor.data = new.to(tensor.device, tensor.dtype if same_kind else new.dtype)
    torch.clear_autocast_cache()


def _set_values(model: torch.nn.Module, values: Mapping[str, Array]) -> None:
    state = _state(model) if values else {}  # anew, because forward() may assign to a buffer
    for name in values:
        _replace(state[name], values[name])


@contextmanager
def _keeping_values(model: torch.nn.Module, names: Iterable[str]) -> Iterator[None]:
    """Restores these entries of the state_dict."""
    state = _state(model)
    before = {name: _array(state[name]) for name in names if name in state}
    try:
        yield
    finally:
        _set_values(model, before)


def _hidden_tensors(model: torch.nn.Module) -> dict[str, Tuple[torch.nn.Module, str]]:
    """The module and the attribute of each tensor that the state_dict lacks."""
    import torch
    known = set(map(id, model.state_dict(keep_vars=True).values()))
    return {_plain(f"{prefix}.{name}".lstrip(".")): (module, name)
            for prefix, module in model.named_modules()
            for name, value in (*vars(module).items(), *module.named_buffers(recurse=False))
            if torch.is_tensor(value) and id(value) not in known}


# --- PyTorch: data --------------------------------------------------------------------------------

_TARGET_KEYS = ("label", "labels", "target", "targets", "y")
_ID_KEYS = ("id", "idx", "index")
_STREAM_BYTES_MAX = 256 << 20


class _Samples:
    """Random access to arrays with a row for each sample, a data set, or a DataLoader."""

    def __init__(self, data: Any, target: Optional[str] = None) -> None:
        from torch.utils import data as utils
        self._target, self._collate = target, _collate
        self._chances: Optional[Array] = None
        self._arguments: Optional[list[inspect.Parameter]] = None
        self.target_argument: Optional[str] = None  # the argument of forward() that gets the targets
        self._lists_samples: Optional[bool] = None  # whether a batch's inputs are a list of samples
        self._read_batch: Optional[Callable[[list[int]], Any]] = None
        sampler: Any = None
        if isinstance(data, utils.DataLoader):
            if data.batch_sampler is None:
                _refuse("the DataLoader has batch_size=None; give a data set of single samples")
            sampler = getattr(data.batch_sampler, "sampler", None)
            if sampler is None:
                sampler = data.batch_sampler
            _initialise_worker(data)
            data, self._collate = data.dataset, data.collate_fn
            self._read_batch = getattr(data, "__getitems__", None)
        if isinstance(data, utils.IterableDataset) or not hasattr(data, "__getitem__"):
            data, sampler, self._read_batch = _read_stream(data), None, None
        self._in_columns = _are_columns(data)
        self._data = _map(_as_column, data) if self._in_columns else data
        sizes = [len(column) for column in _leaves(self._data)] if self._in_columns else [len(data)]
        for size in sizes:
            if size != sizes[-1]:
                _refuse(f"there are {size} inputs and {sizes[-1]} targets")
        self._indices = np.arange(sizes[0])
        draws = getattr(type(sampler), "__iter__", None)  # A subclass may draw in its own way.
        if draws is utils.WeightedRandomSampler.__iter__:
            weights = _array(sampler.weights)
            self._indices = np.flatnonzero(weights)
            self._chances = weights[self._indices] / weights.sum()
        elif draws is utils.RandomSampler.__iter__:
            self._indices = np.arange(len(sampler.data_source))
        elif sampler is not None:
            self._indices = _rows_of(sampler, sizes[0])

    def __len__(self) -> int:
        return len(self._indices)

    def first_two(self) -> Array:
        """The samples for a trial of the model."""
        return np.arange(min(2, len(self)))

    def draw(self, random: np.random.Generator, count: int) -> Array:
        """Up to `count` samples at random."""
        return random.choice(len(self), min(count, len(self)), replace=self._chances is not None,
                             p=self._chances)

    def secret_subset(self, count: int) -> Array:
        """Up to `count` samples, chosen by a hash of the data, and never all of them. The choice
        changes when samples are added, so that two means do not differ by just these."""
        import torch
        torch.manual_seed(0)  # for data sets with augmentation
        digest = hashlib.sha256(str(len(self)).encode())
        for leaf in _leaves(self.batch(np.linspace(0, len(self) - 1, 16).astype(int))):
            if torch.is_tensor(leaf):
                digest.update(_array(leaf).tobytes())
        random = np.random.default_rng(list(digest.digest()))
        return self.draw(random, min(count, len(self) - len(self) // 8))

    def batch(self, indices: Array) -> Any:
        """These samples, as a DataLoader would yield them."""
        chosen = self._indices[indices]
        if self._in_columns:
            return _map(lambda column: _as_tensor(column[chosen]), self._data)
        if self._read_batch:
            return self._collate(self._read_batch(chosen.tolist()))
        return self._collate([self._data[int(index)] for index in chosen])

    def repeating(self, indices: Array) -> _Samples:
        """A copy that always gives one batch of these samples, even if the data set augments them at random."""
        import torch
        batch = self.batch(indices)
        same: Any = copy.copy(self)
        same.batch = lambda _: _map(lambda value: value.clone() if torch.is_tensor(value) else value, batch)
        return cast(_Samples, same)

    def argument_for_targets(self, model: torch.nn.Module) -> Optional[str]:
        """The argument by which forward() could take the targets."""
        arguments = _arguments_of(model)
        named = [a.name for a in arguments if a.name in (self._target, *_TARGET_KEYS)]
        takes_any = any(a.kind == a.VAR_KEYWORD for a in arguments)
        return named[-1] if named else (self._target or "labels") if takes_any else None

    def forward(self, model: torch.nn.Module, indices: Array) -> Tuple[Any, Any]:
        """The model's outputs for these samples, and their targets.

        Inputs get the type of the model's first parameter. Targets become float32 if they are
        wider than the outputs, but never less.
        """
        import torch
        first = next(p for p in model.parameters() if p.is_floating_point())

        def as_input(value: Any) -> Any:
            if not torch.is_tensor(value):
                return value
            return value.to(first.device, first.dtype if value.is_floating_point() else None)

        def as_target(least: torch.dtype, value: Any) -> Any:
            if not torch.is_tensor(value):
                return value
            if value.is_floating_point():
                own = torch.float32 if value.dtype == torch.float64 else value.dtype
                return value.to(first.device, torch.promote_types(own, least))
            is_integer = value.dtype != torch.bool and not value.is_complex()
            return value.to(first.device, torch.int64 if is_integer else None)

        if self._arguments is None:
            self._arguments = _arguments_of(model)
        inputs, targets = self._split(self.batch(indices))
        more = ({self.target_argument: _map(functools.partial(as_target, first.dtype), targets)}
                if self.target_argument else {})
        if self._is_list_of_samples(inputs, indices):
            outputs = model(_map(as_input, inputs), **more)
        else:
            outputs = _call(model, self._arguments, _map(as_input, inputs), more)
        widest = functools.reduce(torch.promote_types, _float_types(outputs), first.dtype)
        return outputs, _map(functools.partial(as_target, widest), targets)

    def _is_list_of_samples(self, inputs: Any, indices: Array) -> bool:
        """A detector takes one list of pictures. Unlike a list of arguments, it grows with the batch."""
        if type(inputs) not in (tuple, list) or len(inputs) != len(indices):
            return False
        if self._lists_samples is None:
            longer = self._split(self.batch(np.append(indices, indices[0])))[0]
            self._lists_samples = len(longer) > len(inputs)
        return self._lists_samples

    def _split(self, batch: Any) -> Tuple[Any, Any]:
        if isinstance(batch, Mapping):
            keys = [key for key in ([self._target] if self._target else _TARGET_KEYS) if key in batch]
            if len(keys) != 1:
                _refuse(f"a batch has the keys {list(batch)}; choose the target key with target=")
            return {key: batch[key] for key in batch if key != keys[0]}, batch[keys[0]]
        if not isinstance(batch, (tuple, list)) or len(batch) < 2:
            _refuse("a sample must be (input, target), (input, ..., target) or a dict; "
                    "for an autoencoder, give (input, input)")
        return (batch[0] if len(batch) == 2 else batch[:-1]), batch[-1]


def _rows_of(sampler: Iterable[Any], size: int) -> Array:
    """The rows of one pass of a sampler or batch sampler, which must be the same in each pass."""
    most = 100 * size + 10_000

    def one_pass() -> list[int]:
        rows = (int(row) for drawn in sampler for row in np.ravel(drawn))
        return sorted(itertools.islice(rows, most))

    first, second = one_pass(), one_pass()
    if len(first) == most or (second and set(second) != set(first)):
        _refuse(f"the sampler {type(sampler).__name__} draws other rows in each pass, or never ends, but "
                "Signet draws the batches itself; give the rows' chances to a WeightedRandomSampler, "
                "or use a plain DataLoader")
    return np.array(first, np.int64)


def _float_types(values: Any) -> list[torch.dtype]:
    import torch
    return [leaf.dtype for leaf in _leaves(values) if torch.is_tensor(leaf) and leaf.is_floating_point()]


def _widened(outputs: Any, targets: Any) -> Any:
    """Outputs that are at least as precise as the targets, because a loss may need one type."""
    import torch
    if type(outputs) is dict:
        return {key: _widened(value, targets) for key, value in outputs.items()}
    if type(outputs) in (tuple, list):
        return type(outputs)(_widened(value, targets) for value in outputs)
    if not torch.is_tensor(outputs) or not outputs.is_floating_point():
        return outputs
    return outputs.to(functools.reduce(torch.promote_types, _float_types(targets), outputs.dtype))


def _map(function: Callable[[Any], Any], value: Any) -> Any:
    """Applies a function to the contents of nested dicts, lists and tuples."""
    if isinstance(value, Mapping):
        return {key: _map(function, item) for key, item in value.items()}
    if type(value) in (tuple, list):
        return type(value)(_map(function, item) for item in value)
    return function(value)


def _leaves(value: Any) -> list[Any]:
    found: list[Any] = []
    _map(found.append, value)
    return found


def _is_array(value: Any) -> bool:
    return getattr(value, "ndim", 0) > 0


def _are_columns(data: Any) -> bool:
    if isinstance(data, Mapping):
        return bool(data) and all(map(_is_array, data.values()))
    return (isinstance(data, (tuple, list)) and (len(data) == 2 or isinstance(data, tuple))
            and len(data) > 1 and (_is_array(data[0]) or _is_array(data[-1])))


def _as_column(column: Any) -> Any:
    if not _is_array(column):
        _refuse("inputs and targets must both be tensors or arrays; convert lists with numpy.array")
    return column.to_numpy() if hasattr(column, "to_numpy") else column


def _as_tensor(value: Any) -> torch.Tensor:
    import torch
    if torch.is_tensor(value):
        return value
    array = np.asarray(value)
    if array.dtype.kind not in "biufc":
        _refuse(f"the data contain values of type {array.dtype}; convert them to numbers")
    unsupported = array.dtype.kind == "u" and array.itemsize > 1
    return torch.from_numpy(array.astype(np.int64 if unsupported else array.dtype.type, order="C"))


def _collate(samples: Any) -> Any:
    """Unlike PyTorch's default_collate, this takes a list of numbers for one tensor."""
    import torch

    def stack(items: Sequence[Any]) -> Any:
        first = items[0]
        if isinstance(first, Mapping):
            return {key: stack([item[key] for item in items]) for key in first}
        if isinstance(first, str):
            return list(items)
        if isinstance(first, (tuple, list)) and (items is samples or any(map(_is_array, first))):
            return tuple(stack(column) for column in zip(*items))
        tensors = [_as_tensor(item) for item in items]
        if len({tensor.shape for tensor in tensors}) > 1:
            _refuse("the samples have different shapes; give a DataLoader whose collate_fn pads them")
        return torch.stack(tensors)

    return stack(samples)


def _initialise_worker(loader: Any) -> None:
    """This process reads the samples, so it is set up as the loader's only worker."""
    import torch
    from torch.utils.data._utils import worker
    if loader.worker_init_fn is None or loader.num_workers == 0:
        return
    # PyTorch has no public way to set what get_worker_info() returns.
    seed = torch.initial_seed()
    generators = SimpleNamespace(random_generator=Random(seed), numpy_generator=np.random.default_rng(seed),
                                 torch_generator=torch.default_generator)
    worker._worker_info = SimpleNamespace(id=0, num_workers=1, seed=seed, dataset=loader.dataset,
                                          rng=generators, worker_method="multiprocessing")
    try:
        loader.worker_init_fn(0)
    finally:
        worker._worker_info = None


def _read_stream(stream: Iterable[Any]) -> list[Any]:
    samples, size = [], 0
    for sample in stream:
        samples.append(sample)
        size += sum(500 + 4 * math.prod(leaf.shape) if hasattr(leaf, "shape") else 100
                    for leaf in _leaves(sample))
        if size > _STREAM_BYTES_MAX:
            _refuse(f"the iterable data set has more than {_STREAM_BYTES_MAX >> 20} MiB; rounds draw "
                    "samples at random, so give a data set with __len__ and __getitem__")
    return samples


def _arguments_of(model: torch.nn.Module) -> list[inspect.Parameter]:
    forward: Any = getattr(model, "_orig_mod", model).forward
    if hasattr(forward, "schema"):  # TorchScript
        return [inspect.Parameter(argument.name, inspect.Parameter.POSITIONAL_OR_KEYWORD)
                for argument in forward.schema.arguments[1:]]
    options: dict[str, Any] = {}
    if sys.version_info >= (3, 14):  # which would evaluate types that only a type checker imports
        from annotationlib import Format
        options["annotation_format"] = Format.FORWARDREF
    return list(inspect.signature(forward, **options).parameters.values())


def _call(model: torch.nn.Module, arguments: Sequence[inspect.Parameter], inputs: Any,
          more: Mapping[str, Any]) -> Any:
    """Passes several inputs in the way that forward() declares them, and `more` by name."""
    call = functools.partial(model, **more)
    arguments = [argument for argument in arguments if argument.name not in more]
    kinds = {argument.kind for argument in arguments}
    if type(inputs) in (tuple, list) and (len(arguments) >= len(inputs)
                                          or inspect.Parameter.VAR_POSITIONAL in kinds):
        return call(*inputs)
    if not isinstance(inputs, dict):
        return call(inputs)
    named = {a.name: inputs[a.name] for a in arguments if a.name in inputs}
    tensors = {key: value for key, value in inputs.items() if _is_array(value) and key not in _ID_KEYS}
    missing = [a.name for a in arguments if a.name not in inputs and a.default is a.empty
               and a.kind not in (a.VAR_POSITIONAL, a.VAR_KEYWORD)]
    if not missing and inspect.Parameter.VAR_KEYWORD in kinds:
        return call(**{**tensors, **named})
    if not missing and named:
        return call(**named)
    if len(missing) <= 1 and not named:
        if len(tensors) == 1 and missing not in (["batch"], ["sample"]):
            return call(*tensors.values())
        if not type(model).__module__.startswith("torch.nn."):
            return call(inputs)
    _refuse(f"a batch has the inputs {list(inputs)}, but forward() takes "
            f"{[a.name for a in arguments]}; use the same names in both")


# --- PyTorch: accuracy ----------------------------------------------------------------------------

def _main_output(outputs: Any) -> Any:
    """The logits among several outputs, or else the first one that is no single number, as a loss is."""
    if isinstance(outputs, Mapping):
        outputs = outputs.get("logits", list(outputs.values()))
    outputs = getattr(outputs, "logits", outputs)
    return next(filter(_is_array, outputs), outputs[0]) if isinstance(outputs, (tuple, list)) else outputs


class _Accuracy:
    """The share of correct labels.

    A batch may allow several readings, such as logits or probabilities. Each one is counted, and the
    first one that fits all batches is used.
    """

    def __init__(self, ignored: int) -> None:
        self._ignored = ignored
        self._counts: Optional[dict[str, Array]] = None  # correct and all labels of each reading

    def add(self, outputs: Any, targets: Any, loss: float) -> None:
        """Counts a batch with this mean loss."""
        readings = (self._readings(_array(outputs), _array(targets), loss)
                    if _is_array(outputs) and _is_array(targets) else ())
        counts = {name: np.array([hits.sum(), hits.size]) for name, hits in readings}
        self._counts = counts if self._counts is None else {
            name: total + counts[name] for name, total in self._counts.items() if name in counts}

    def share(self) -> Optional[float]:
        """None if the targets are not labels."""
        correct, count = next(iter((self._counts or {}).values()), (0, 0))
        return float(correct / count) if count else None

    def _readings(self, scores: Array, labels: Array, loss: float) -> Iterator[Tuple[str, Array]]:
        if scores.size == labels.size:
            yield from self._one_label_an_output(scores, labels.reshape(scores.shape), loss)
            return
        labels = labels.ravel()
        counted = (labels >= 0) & (labels != self._ignored)
        classes = labels[counted].astype(np.int64)
        # Images have their classes on axis 1, sequences often on the last one.
        tables = [np.moveaxis(scores, axis, -1).reshape(labels.size, -1)[counted]
                  for axis in sorted({1, scores.ndim - 1} if scores.ndim > 1 else ())
                  if scores.shape[axis] * labels.size == scores.size]

        def distance_to_loss(table: Array) -> float:
            own = table[np.arange(len(table)), np.minimum(classes, table.shape[1] - 1)]
            return abs(float(np.mean(np.logaddexp.reduce(table, 1) - own)) - loss)

        if tables and (classes == labels[counted]).all():
            table = min(tables, key=distance_to_loss) if len(tables) > 1 else tables[0]
            yield "classes", table.argmax(1) == classes

    @staticmethod
    def _one_label_an_output(scores: Array, labels: Array,
                             loss: float) -> Iterator[Tuple[str, Array]]:
        for axis in (1, -1) if scores.ndim > 1 else ():
            if scores.shape[axis] > 1 and labels.min() >= 0 and np.allclose(labels.sum(axis), 1, 0.01):
                yield f"one-hot on axis {axis}", scores.argmax(axis) == labels.argmax(axis)
        if not np.isin(labels, (-1, 0, 1)).all():
            return
        logits = "logits", (scores > 0) == (labels > 0)
        if math.isclose(np.mean(np.logaddexp(0, scores) - scores * labels), loss, rel_tol=1e-4):
            yield "logits, as the loss shows", logits[1]
        squared = math.isclose(np.mean((scores - labels) ** 2), loss, rel_tol=1e-4)
        if labels.min() >= 0 and (squared or 0 <= scores.min() <= scores.max() <= 1):
            yield "probabilities", (scores > 0.5) == (labels > 0)
        yield logits


# --- safetensors ----------------------------------------------------------------------------------

_DTYPES = {"F64": "<f8", "F32": "<f4", "F16": "<f2", "BF16": "<u2", "I64": "<i8", "I32": "<i4",
           "I16": "<i2", "I8": "i1", "U8": "u1", "BOOL": "?", "C64": "<c8"}
_DTYPE_NAMES = {np.dtype(code): name for name, code in _DTYPES.items() if not name.endswith("F16")}


def save(model: Union[torch.nn.Module, Array], path: str) -> int:
    """Writes the file that `model.start` of the job names; returns the number of parameters."""
    header: dict[str, Any] = {"__metadata__": {"format": "pt"}}
    if isinstance(model, np.ndarray):
        tensors = {"parameters": model}
    else:
        tensors = {name: _view(tensor) for name, tensor in _trained(model).items()}
        # The coordinator takes the file's tensors for trained parameters.
        header["__metadata__"]["signet_tensors"] = json.dumps(
            {"buffers": _describe_statistics(model), "state": _Untrained(model).describe()})
    at = 0
    for name, values in tensors.items():
        end = at + 4 * values.size
        header[name] = {"dtype": "F32", "shape": list(values.shape), "data_offsets": [at, end]}
        at = end
    text = json.dumps(header).encode()
    text += b" " * (-len(text) % 8)
    with open(path, "wb") as file:
        file.write(struct.pack("<Q", len(text)) + text)
        for values in tensors.values():
            file.write(_floats(values))
    return at // 4


def load(path: str, model: Optional[torch.nn.Module] = None, *, data: Any = None,
         target: Optional[str] = None) -> Array:
    """Reads a trained model, and returns its parameters as a flat float32 array.

    Copies the tensors into `model` by name; if they do not fit, it raises ValueError and changes
    nothing. With `data` as for train(), it computes the BatchNorm statistics from these samples.
    """
    tensors, metadata = _read_safetensors(path)
    state = json.loads(metadata.get("signet_tensors", "{}")).get("state", {})
    untrained = {entry["name"] for entry in _entries_in(state)}
    flat = np.concatenate([np.empty(0, np.float32)] + [
        values.ravel().astype(np.float32) for name, values in tensors.items()
        if values.dtype.kind == "f" and not name.endswith(_STATISTICS) and name not in untrained])
    if model is None:
        return flat
    loaded = []
    if len(tensors) == 1 and next(iter(tensors)).split(".")[-1] == "parameters":  # one unnamed vector
        weights = _Weights(model)
        if weights.size != flat.size:
            _refuse(f"{path}: has {flat.size} parameters, but the model has {weights.size}")
        weights.set(flat)
    else:
        loaded = _load_by_name(path, tensors, untrained, state.get("frozen_digest", ""), model)
    is_stale = metadata.get("buffers_round") not in (None, metadata.get("round"))
    if data is not None:
        with _keeping_values(model, untrained):
            _compute_statistics(model, list(_norms(model).values()), _Samples(data, target), 64)
    elif not set(map(id, loaded)).issuperset(map(id, _statistics(model).values())) or (
            is_stale and _statistics(model)):
        _warn(f"{path}: has no BatchNorm statistics for its parameters, so predictions may be poor; "
              "compute them with signet.load(path, model, data=...)")
    if is_stale and state.get("changing"):
        _warn(f"{path}: no board has sent the changing buffers for its last parameters, so "
              "predictions may be poor; see the coordinator's log")
    return _Weights(model).get().astype(np.float32) if loaded and _trained(model) else flat


def _load_by_name(path: str, tensors: Mapping[str, Array], untrained: set[str], digest: str,
                  model: torch.nn.Module) -> list[Any]:
    """Returns the entries of the state_dict that are now known to be those of the file."""
    matched = _match(path, {name: values.shape for name, values in tensors.items()}, model, untrained)
    found = set(map(id, matched.values()))
    others = {name: value for name, value in _state(model).items() if digest and id(value) not in found}
    if digest != _joint_digest({name: _digest_of(value) for name, value in others.items()}):
        _refuse_frozen_part(path, list(others), "load the weights that the boards had into the "
                            "model before you call signet.load()")
    for name, tensor in matched.items():
        (_replace if name in untrained else _assign)(tensor, tensors[name])
    return [*matched.values(), *others.values()]


#: For each model of reload(): what identifies the file that it has last read.
_RELOADED: weakref.WeakKeyDictionary[Any, Tuple[int, ...]] = weakref.WeakKeyDictionary()


def reload(path: str, model: torch.nn.Module) -> bool:
    """Like load(), but only if the file has changed since the last call; returns whether it has.

    A program that keeps predicting calls this with the board's model file. Until the board has a
    model, the result is False. A file that does not fit raises ValueError once, and changes nothing.
    """
    try:
        file = os.stat(path)
        version = file.st_dev, file.st_ino, file.st_size, file.st_mtime_ns
        if _RELOADED.get(model) == version:
            return False
        load(path, model)
    except FileNotFoundError:
        if os.path.isdir(os.path.dirname(path) or "."):
            return False
        raise
    except ValueError:
        _RELOADED[model] = version
        raise
    _RELOADED[model] = version
    return True


def _read_safetensors(path: str) -> Tuple[dict[str, Array], dict[str, str]]:
    """The tensors in the order of their data, and the metadata."""
    with open(path, "rb") as file:
        content = memoryview(file.read())
    try:
        start = 8 + struct.unpack_from("<Q", content)[0]
        header = json.loads(bytes(content[8:start]))
        metadata = dict(header.pop("__metadata__", None) or {})
        tensors = {}
        for name, entry in sorted(header.items(), key=lambda item: item[1]["data_offsets"]):
            begin, end = entry["data_offsets"]
            values = np.frombuffer(content[start:][begin:end], _DTYPES[entry["dtype"]]).copy()
            if entry["dtype"] == "BF16":
                values = (values.astype(np.uint32) << 16).view(np.float32)
            tensors[name] = values.reshape(entry["shape"])
        saved = json.loads(metadata.get("signet_tensors", "{}"))
        return {**_buffers_in(saved), **_state_in(saved.get("state", {})), **tensors}, metadata
    except (struct.error, ValueError, KeyError, TypeError, AttributeError, RecursionError) as error:
        raise ValueError(f"{path}: is cut short, or is not a safetensors file with the types "
                         f"{', '.join(_DTYPES)}; write it with signet.save") from error


def _match(source: str, shapes: Mapping[str, Sequence[int]], model: torch.nn.Module,
           untrained: Iterable[str] = ()) -> dict[str, torch.Tensor]:
    """The model's tensor for each name. All trained parameters must be among them.

    Lazy tensors get their size. Buffers that are named in `untrained` may have any shape.
    """
    from torch.nn.parameter import is_lazy

    def unwrapped(names: Iterable[str]) -> list[str]:
        plain = [_plain(name) for name in names]
        start = len(_prefix_of(plain))
        return [name[start:] for name in plain]

    state = {**model.state_dict(keep_vars=True), **dict(model.named_parameters())}
    own = dict(zip(unwrapped(state), state.values()))
    matched = {name: own[key] for name, key in zip(shapes, unwrapped(shapes)) if key in own}
    for name, tensor in matched.items():
        if is_lazy(tensor):
            tensor.materialize(tuple(shapes[name]))
    found = set(map(id, matched.values()))
    problems = {"the file lacks": [name for name, p in _trained(model).items() if id(p) not in found],
                "the model lacks": [name for name in shapes if name not in matched]}
    if any(problems.values()):
        lists = "; ".join(f"{what} {_listed(names)}" for what, names in problems.items() if names)
        _refuse(f"{source}: {lists}; use the model of this file, with the same parts frozen")
    for name, tensor in matched.items():
        if name not in untrained or _is_parameter(tensor):
            _check_shape(source, name, shapes[name], tensor)
    return matched


def _check_shape(source: str, name: str, shape: Sequence[int], tensor: torch.Tensor) -> None:
    if list(shape) != list(tensor.shape):
        _refuse(f"{source}: {name} has the shape {list(shape)}, but {list(tensor.shape)} in the "
                "model; use the model of this file")
