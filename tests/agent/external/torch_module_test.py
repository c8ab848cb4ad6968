"""The PyTorch part of python/signet.py, without an agent."""

import copy
import functools
import itertools
import math
import os
import random
import sys
import tempfile
import types
import unittest
import warnings
from unittest import mock

try:
    import numpy as np
    import torch
    from torch import nn
    from torch.ao import quantization
    from torch.nn.utils import parametrize, prune
except ImportError:
    print("PyTorch is not installed")
    sys.exit(4)
sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../python"))

import signet  # noqa: E402

F, D = nn.functional, torch.utils.data
torch.set_num_threads(1)
torch.manual_seed(3)
X, Y = torch.randn(40, 5), torch.arange(40) % 2


def learner_of(model, data, loss=F.cross_entropy, shared=()):
    return signet._Learner(model, loss, signet._Samples(data), signet._Samples(data), shared)


def gradient_of(model, data, loss=F.cross_entropy):
    learner = learner_of(model, data, loss)
    parts = learner.gradient(learner.weights.get(), signet.Round(0, 9, 64, 4, 1, 0))
    return torch.stack([torch.from_numpy(np.array(part.gradient)) for part in parts]).mean(0)


class TwoInputs(torch.nn.Linear):
    def forward(self, left, right):
        return super().forward(torch.cat([left, right], 1)), "more"


class OwnLoss(torch.nn.Linear):
    """Computes its loss if it gets labels. `pack` makes the outputs of the loss and the logits."""

    def __init__(self, pack):
        super().__init__(5, 2)
        self.pack = pack

    def forward(self, features, labels=None):
        logits = super().forward(features)
        return self.pack(None if labels is None else F.cross_entropy(logits, labels), logits)


class Wrapper(torch.nn.Sequential):
    def forward(self, *inputs, **named):
        return self[0](*inputs, **named)


def as_object(loss, logits):
    return types.SimpleNamespace(loss=loss, logits=logits)


def as_dict(loss, logits):
    return {"logits": logits} if loss is None else {"loss": loss, "logits": logits}


def as_tuple(loss, logits):
    return (logits,) if loss is None else (loss, logits)


def plain_gradient(model, loss=F.cross_entropy):
    value = loss(F.linear(X, *model.parameters()), Y)
    return torch.cat([gradient.ravel() for gradient in torch.autograd.grad(value, model.parameters())])


def warnings_of(function, *arguments, **named):
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        function(*arguments, **named)
    return [str(warning.message) for warning in caught if "signet" in str(warning.message)]


class Modules(unittest.TestCase):
    def test_all_forms_of_data_give_the_same_gradient(self):
        one, two = nn.Linear(5, 2), TwoInputs(5, 2)
        two.load_state_dict(one.state_dict())
        expected = torch.cat([g.ravel() for g in torch.autograd.grad(F.cross_entropy(one(X), Y), one.parameters())])
        rows = [{"pixels": x, "label": int(y), "id": 1, "file": "a"} for x, y in zip(X, Y)]
        longer = D.TensorDataset(torch.cat([-X, X]), torch.cat([Y, Y]))
        for number, (model, data) in enumerate([
                (one, (X.double().numpy(), Y.int().numpy())), (one, rows), (one, D.DataLoader(rows, 3, True)),
                (one, zip(X.tolist(), Y.tolist())), (one, {"x": X, "y": Y}),
                (one, D.DataLoader(longer, sampler=D.SubsetRandomSampler(range(40, 80)))),
                (one, D.DataLoader(range(40), collate_fn=lambda at: (X[at], Y[at]))),
                (two, D.TensorDataset(X[:, :2], X[:, 2:], Y)), (two, ({"right": X[:, 2:], "left": X[:, :2]}, Y))]):
            with self.subTest(number):
                torch.testing.assert_close(gradient_of(model, data), expected)

    def test_a_model_may_compute_its_own_loss(self):
        for number, (model, loss) in enumerate([
                (OwnLoss(as_object), lambda o, t: o.loss), (OwnLoss(as_dict), lambda o, t: o["loss"]),
                (OwnLoss(as_tuple), lambda o, t: o[0]), (Wrapper(OwnLoss(as_object)), lambda o, t: o.loss)]):
            for data in (X, Y), {"features": X, "labels": Y}, {"features": X, "label": Y}:
                with self.subTest(number):
                    torch.testing.assert_close(gradient_of(model, data, loss=loss), plain_gradient(model))
                    learner = learner_of(model, data, loss)
                    score, logits = learner.evaluate(learner.weights.get()), F.linear(X, *model.parameters())
                    self.assertEqual(score.correct, (logits.argmax(1) == Y).sum())
                    self.assertAlmostEqual(score.loss, float(F.cross_entropy(logits, Y).detach()), 5)
        with self.assertRaisesRegex(ValueError, "the loss is None.*labels"):
            gradient_of(nn.Linear(5, 2), (X, Y), loss=lambda o, t: None)

    def test_a_model_gets_no_targets_unless_the_loss_needs_that(self):
        model = OwnLoss(lambda loss, logits: logits if loss is None else 0 * logits)
        torch.testing.assert_close(gradient_of(model, {"features": X, "labels": Y}), plain_gradient(model))
        with self.assertRaisesRegex(ZeroDivisionError, "division"):
            gradient_of(model, (X, Y), loss=lambda o, t: 1 / 0)

    def test_a_partial_loss_gets_the_logits_and_may_ignore_labels(self):
        model, smooth = OwnLoss(as_dict), functools.partial(F.cross_entropy, label_smoothing=0.3)
        torch.testing.assert_close(gradient_of(model, (X, Y), loss=smooth), plain_gradient(model, smooth))
        learner = learner_of(nn.PReLU(init=1), (torch.tensor([[0.0, 1.0]]).repeat(40, 1), Y),
                             functools.partial(F.cross_entropy, ignore_index=0))
        self.assertEqual(learner.evaluate(learner.weights.get()).correct, 40)

    def test_a_loader_with_workers_is_initialised_as_one_of_them(self):
        def open_rows(worker):
            info = D.get_worker_info()
            self.assertEqual(info.worker_method, "multiprocessing")
            self.assertIsInstance(info.rng.torch_generator, torch.Generator)
            info.dataset.tensors = X[worker::info.num_workers], Y

        model = nn.Linear(5, 2)
        for workers, inputs in (2, X * 0), (0, X):
            loader = D.DataLoader(D.TensorDataset(inputs, Y), num_workers=workers,
                                  worker_init_fn=open_rows if workers else self.fail)
            torch.testing.assert_close(gradient_of(model, loader), plain_gradient(model))
        self.assertIsNone(D.get_worker_info())

    def test_autocast_uses_the_parameters_of_each_round(self):
        learner = learner_of(nn.Linear(5, 2), (X, Y))
        rounds = [torch.randn(12).numpy() for _ in range(3)]

        def results(parameters):
            return (learner.evaluate(parameters).loss,
                    [np.array(part.gradient).tolist()
                     for part in learner.gradient(parameters, signet.Round(0, 9, 64, 4, 1, 0))])

        with torch.autocast("cpu", torch.bfloat16, cache_enabled=False):
            expected = list(map(results, rounds))
        with torch.autocast("cpu", torch.bfloat16):
            self.assertEqual(list(map(results, rounds)), expected)

    def test_rows_that_are_not_finite_do_not_spoil_the_statistics(self):
        inputs, labels = torch.randn(1000, 5) + 10, torch.arange(1000) % 2
        inputs[::200, 2] = torch.nan
        model = nn.Sequential(nn.BatchNorm1d(5), nn.Linear(5, 2))
        learner = learner_of(model, (inputs, labels))
        start = learner.weights.get()
        [part] = learner.gradient(start, signet.Round(0, 9, 1000, 1, 1, 0))
        self.assertTrue(signet.np.isnan(part.loss))
        mean, variance = (torch.tensor(entry["values"]) for entry in learner.describe(start, 64)["buffers"])
        torch.testing.assert_close(mean, torch.full((5,), 10.0), atol=0.2, rtol=0)
        torch.testing.assert_close(variance, torch.ones(5), atol=0.3, rtol=0)

    def test_a_buffer_that_the_file_has_is_loaded_in_silence(self):
        saved, loaded = nn.Linear(5, 2), nn.Linear(5, 2)
        saved.scale = nn.Parameter(torch.randn(5))
        loaded.register_buffer("scale", torch.zeros(5))
        with tempfile.NamedTemporaryFile() as file:
            signet.save(saved, file.name)
            self.assertEqual(warnings_of(signet.load, file.name, loaded), [])
        torch.testing.assert_close(loaded.scale, saved.scale.detach())

    def test_unclear_data_get_a_remedy(self):
        for data, remedy in [({"a": X, "b": Y}, "target="), ([(X[0], 0), (X[1, :3], 1)] * 20, "collate_fn"),
                             (iter(lambda: (X, 0), None), "256 MiB"), ((X, Y[:3]), "40 inputs and 3 targets")]:
            with self.assertRaisesRegex(ValueError, remedy):
                gradient_of(nn.Linear(5, 2), data)

    def test_accuracy_is_right_for_all_shapes(self):
        found = torch.cat([1 - Y[:10], Y[10:]])
        logit, scores = found * 4.0 - 2, F.one_hot(found).float()
        sequence, labels = torch.stack([scores, scores], 1), torch.stack([Y, Y], 1)
        for number, (outputs, targets, loss) in enumerate([
                (scores, Y[:, None], lambda o, t: F.cross_entropy(o, t[:, 0])),
                (scores, F.one_hot(Y).float(), F.cross_entropy),
                (logit[:, None], Y, lambda o, t: F.binary_cross_entropy_with_logits(o[:, 0], t.float())),
                (logit.sigmoid(), Y.float(), F.binary_cross_entropy), (logit, Y * 2.0 - 1, F.soft_margin_loss),
                (torch.stack([logit, logit], 1), labels.float(), F.binary_cross_entropy_with_logits),
                (sequence, labels, lambda o, t: F.cross_entropy(o.transpose(1, 2), t)),
                (sequence.transpose(1, 2), torch.stack([Y, Y * 0 - 100], 1), F.cross_entropy)]):
            with self.subTest(number):
                learner = learner_of(nn.PReLU(init=1), (outputs, targets), loss)
                self.assertEqual(learner.evaluate(learner.weights.get()).correct, 30)

    def test_frozen_and_fixed_statistics_do_not_change(self):
        for norm in nn.BatchNorm1d(5).requires_grad_(False), nn.BatchNorm1d(5).eval():
            gradient_of(nn.Sequential(norm, nn.Linear(5, 2)), (X + 3, Y))
            self.assertEqual(norm.running_mean.tolist(), [0] * 5)

    def test_unusual_models_have_gradients(self):
        for model in nn.Linear(5, 2).bfloat16(), nn.LazyLinear(2), nn.Sequential(nn.BatchNorm1d(5), nn.Linear(5, 2)):
            for count in 7, 1:
                self.assertGreater(gradient_of(model, (X[:count], Y[:count])).norm(), 0)

    def test_check_accepts_good_models_and_leaves_them_alone(self):
        normed = nn.Sequential(nn.Linear(5, 2), nn.BatchNorm1d(2), nn.Dropout())
        words = nn.Sequential(nn.Embedding(2, 3, padding_idx=0, sparse=True), nn.Linear(3, 2))
        for model, inputs in (normed, X), (torch.jit.script(normed), X), (words, Y), (nn.LSTM(5, 2), X):
            with self.subTest(model):
                before = copy.deepcopy(model.state_dict())
                loss = nn.CrossEntropyLoss(torch.tensor([1.0, 5.0]))
                self.assertLess(signet.check(model, loss, (inputs, Y), coordinates=10), 1e-4)
                torch.testing.assert_close(model.state_dict(), before, rtol=0, atol=0)

    def test_check_finds_a_missing_gradient(self):
        model = nn.Sequential(nn.Linear(5, 4), nn.Linear(4, 2))
        model[0].register_forward_hook(lambda module, inputs, output: output.detach())
        self.assertGreater(signet.check(model, F.cross_entropy, (X, Y)), 0.01)

    def test_load_goes_by_name_and_keeps_the_type(self):
        saved = nn.ModuleDict([("a", nn.Linear(5, 5)), ("b", nn.BatchNorm1d(5))])
        loaded = nn.ModuleDict([("b", nn.BatchNorm1d(5)), ("a", nn.Linear(5, 5))]).double()
        saved.b.running_mean += 2
        with tempfile.NamedTemporaryFile() as file:
            signet.save(saved, file.name)
            signet.load(file.name, loaded)
            torch.testing.assert_close(loaded.state_dict(), saved.double().state_dict())
            with self.assertRaisesRegex(ValueError, "the file lacks weight, bias"):
                signet.load(file.name, nn.Linear(7, 5))
            file.truncate(os.path.getsize(file.name) - 4)
            with self.assertRaisesRegex(ValueError, "cut short"):
                signet.load(file.name)

    def test_load_warns_of_missing_statistics_or_computes_them(self):
        with tempfile.NamedTemporaryFile() as file:
            signet.save(torch.ones(10).numpy(), file.name)
            for model in nn.BatchNorm1d(5), nn.BatchNorm1d(5, momentum=None), torch.jit.script(nn.BatchNorm1d(5)):
                with self.assertWarnsRegex(UserWarning, "no BatchNorm statistics"):
                    signet.load(file.name, model)
                signet.load(file.name, model, data=(X + 9, Y))
                torch.testing.assert_close(model.running_mean, X.mean(0) + 9, rtol=0, atol=0.3)


class Precision(unittest.TestCase):
    def test_a_half_model_does_not_round_its_targets(self):
        model, targets = nn.Linear(5, 1).bfloat16(), 1013 + X[:, :1]
        expected = F.mse_loss(model(X.bfloat16()).float(), targets).item()
        for loss in F.mse_loss, lambda outputs, wanted: F.mse_loss(outputs, wanted):
            for data in (X, targets), (X.double(), targets.double()):
                learner = learner_of(model, data, loss)
                self.assertAlmostEqual(learner.evaluate(learner.weights.get()).loss / expected, 1, 6)
                self.assertGreater(gradient_of(model, data, loss).norm(), 0)

    def test_inputs_follow_a_frozen_first_layer_and_targets_the_outputs(self):
        def loss(outputs, targets):
            seen.add((outputs.dtype, targets.dtype))
            return F.mse_loss(outputs, targets)

        for first, last in (torch.bfloat16, torch.float32), (torch.float32, torch.float64):
            model = nn.Sequential(nn.Linear(5, 4).to(first).requires_grad_(False), nn.Linear(4, 5).to(last))
            seen = set()
            model[0].register_forward_hook(lambda _, inputs, outputs, last=last: outputs.to(last))
            self.assertGreater(gradient_of(model, (X, X.double()), loss).norm(), 0)
            self.assertEqual(seen, {(last, last)})


class Detector(nn.Linear):
    """Takes a list of samples. Returns losses in train mode, and predictions otherwise."""

    def forward(self, pictures, targets=None):
        scores = super().forward(torch.stack(list(pictures)))
        return {"classes": F.cross_entropy(scores, targets)} if self.training else scores


class Outer(nn.Sequential):
    def forward(self, pictures, targets=None):
        return self[1]([self[0](picture) for picture in pictures], targets)


class PlainLoop(unittest.TestCase):
    def test_a_model_may_give_its_loss_only_in_train_mode(self):
        def loss(losses, _):
            return sum(losses.values())

        detector = Detector(5, 2)
        lists = D.DataLoader(range(40), collate_fn=lambda at: (tuple(X[at]), Y[at]))
        logits = F.linear(X, *detector.parameters()).detach()
        for data in (X, Y), lists:
            torch.testing.assert_close(gradient_of(detector, data, loss), plain_gradient(detector))
            for model in detector, Outer(nn.Dropout(), detector):
                learner = learner_of(model, data, loss)
                score = learner.evaluate(learner.weights.get())
                self.assertAlmostEqual(score.loss, F.cross_entropy(logits, Y).item(), 5)
                self.assertEqual(score.correct, (logits.argmax(1) == Y).sum())

    def test_a_data_set_may_read_whole_batches(self):
        class Batches(D.TensorDataset):
            def __getitems__(self, rows):
                return {"x": X[rows], "y": Y[rows]}

        model = nn.Linear(5, 2)
        loader = D.DataLoader(Batches(X * 0, Y), collate_fn=lambda batch: batch)
        torch.testing.assert_close(gradient_of(model, loader), plain_gradient(model))

    def test_a_summed_loss_counts_as_its_mean(self):
        model = nn.Linear(5, 2)
        for loss in nn.CrossEntropyLoss(reduction="sum"), functools.partial(F.cross_entropy, reduction="sum"):
            learner = learner_of(model, (X, Y), loss)
            self.assertAlmostEqual(learner.evaluate(learner.weights.get()).loss, F.cross_entropy(model(X), Y).item(), 5)
            torch.testing.assert_close(gradient_of(model, (X, Y), loss), plain_gradient(model))

    def test_a_layer_may_have_only_lazy_buffers(self):
        model = nn.Sequential(nn.LazyBatchNorm1d(affine=False), nn.Linear(5, 2))
        self.assertGreater(gradient_of(model, (X, Y)).norm(), 0)

    @unittest.skipIf(sys.version_info < (3, 14), "earlier versions evaluate annotations at once")
    def test_forward_may_name_types_that_are_not_imported(self):
        class Typed(nn.Linear):
            def forward(self, inputs: Unknown):  # type: ignore[name-defined]  # noqa: F821
                return super().forward(inputs)

        model = Typed(5, 2)
        torch.testing.assert_close(gradient_of(model, (X, Y)), plain_gradient(model))

    def test_check_accepts_spectral_normalisation_and_still_finds_a_fault(self):
        for norm in nn.utils.spectral_norm, nn.utils.parametrizations.spectral_norm:
            model = nn.Sequential(norm(nn.Linear(5, 9)), nn.Tanh(), nn.Linear(9, 2))
            before = copy.deepcopy(model.state_dict())
            self.assertLess(signet.check(model, F.cross_entropy, (X, Y), coordinates=20), 1e-4)
            torch.testing.assert_close(model.state_dict(), before, rtol=0, atol=0)
            model[1].register_forward_hook(lambda module, inputs, output: output.detach())
            self.assertGreater(signet.check(model, F.cross_entropy, (X, Y), coordinates=20), 0.01)


class Refusals(unittest.TestCase):
    def refused(self, pattern, model, loss=F.cross_entropy, data=(X, Y)):
        for call in signet.check, functools.partial(signet.train, rounds=0):
            with self.assertRaisesRegex(ValueError, pattern):
                call(model, loss, data)

    def test_parameters_of_the_loss_are_named(self):
        class Head(nn.Linear):
            def forward(self, features, targets):
                return F.cross_entropy(super().forward(features), targets)

        model, head, scale = nn.Linear(5, 3), Head(3, 2), torch.ones(1, requires_grad=True)
        self.refused(r"not the model's: .*loss\.weight.*model\.loss = loss", model, head)
        self.refused(r"head\.bias", model, lambda outputs, targets: head(outputs, targets))
        self.refused(": scale", model, lambda outputs, targets: F.cross_entropy(scale * outputs, targets))
        model.loss = head
        self.assertTrue(gradient_of(model, (X, Y), head)[-8:].all())
        frozen = Head(3, 2).requires_grad_(False)
        self.assertGreater(gradient_of(nn.Linear(5, 3), (X.clone().requires_grad_(), Y), frozen).norm(), 0)

    def test_complex_parameters_are_named(self):
        model = nn.Linear(5, 2)
        model.gains = nn.Parameter(torch.randn(3, dtype=torch.cfloat))
        self.refused("complex .*: gains.*view_as_real", model)
        with self.assertRaisesRegex(ValueError, "gains"):
            signet.save(model, os.devnull)

    def test_a_sampler_must_draw_the_same_rows_in_each_pass(self):
        class Half(D.RandomSampler):
            def __iter__(self):
                return iter(torch.randperm(40)[:20].tolist())

        class Batches:
            def __iter__(self):
                return iter(torch.randint(40, (5, 4)).tolist())

        rows, model = D.TensorDataset(X, Y), nn.Linear(5, 2)
        for name, options in (("Half", {"sampler": Half(rows)}), ("Batches", {"batch_sampler": Batches()}),
                              ("cycle", {"sampler": itertools.cycle(range(40))})):
            self.refused(f"sampler {name} .*WeightedRandomSampler", model, data=D.DataLoader(rows, **options))
        weighted = signet._Samples(D.DataLoader(rows, sampler=D.WeightedRandomSampler(Y.double(), 5)))
        self.assertEqual(weighted.batch(weighted.draw(signet.np.random.default_rng(1), 9))[1].tolist(), [1] * 9)

    def test_a_loss_must_be_one_number(self):
        with self.assertRaisesRegex(ValueError, "one number; return the mean"):
            gradient_of(nn.Linear(5, 2), (X, Y), nn.CrossEntropyLoss(reduction="none"))

    @unittest.skipUnless(hasattr(torch, "export"), "this PyTorch cannot export")
    def test_an_exported_program_gets_a_remedy(self):
        self.refused("torch.export; train the module", torch.export.export(nn.Linear(5, 2), (X,)).module())

    def test_state_that_a_file_cannot_hold_is_named(self):
        class Centred(nn.Linear):
            def forward(self, inputs):
                if self.training:
                    self.centre = inputs.mean() + (0 if self.centre is None else self.centre / 2)
                return super().forward(inputs - (0 if self.centre is None else self.centre.mean()))

        def model_with(centre, **options):
            model = Centred(5, 2)
            model.register_buffer("centre", centre, **options)
            return model

        self.refused("not in its state_dict: centre.*register_buffer", model_with(torch.ones(1), persistent=False))
        with self.assertRaisesRegex(ValueError, "only in training: centre.*__init__"):
            signet.train(model_with(None), F.cross_entropy, (X, Y), rounds=0)
        self.refused("change in training: centre.*500,000", model_with(torch.ones(500_001)))
        plain = nn.Linear(5, 2)
        plain.last = X
        plain.register_forward_hook(lambda module, inputs, outputs: setattr(module, "last", outputs))
        torch.testing.assert_close(gradient_of(plain, (X, Y)), plain_gradient(plain))


def stateful(seed, frozen_outputs=5):
    """Has a frozen layer, constant buffers of many types, and buffers that change."""
    torch.manual_seed(seed)
    model = nn.Sequential(nn.Linear(5, frozen_outputs).requires_grad_(False),
                          nn.utils.spectral_norm(nn.Linear(frozen_outputs, 3)), nn.Linear(3, 2))
    prune.random_unstructured(model[2], "weight", 0.5)
    for name, values in {"keys": torch.randint(2 ** 62, (3,)), "mask": torch.randn(4).log(), "on": torch.rand(9) > 0.5,
                         "fine": torch.randn(2, dtype=torch.float64), "wave": torch.randn(2, dtype=torch.cfloat),
                         "coarse": torch.randn(2).bfloat16(), "edges": torch.eye(3).to_sparse()}.items():
        model.register_buffer(name, values)
    return model


def run_tensors(learner, **state):
    """What an agent would send for a run that has begun with this learner's model, which shares its constants."""
    learner._untrained.may_leave |= learner._untrained.saved.keys() - learner._untrained.changing
    learner.adopt({"parameters": [], "state": {"constants": [], "changing": [], "frozen_digest": ""}})
    tensors = learner.describe(learner.weights.get(), 64)
    tensors["state"].update(state)
    return tensors


class WholeState(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.path = folder.name + "/model.safetensors"

    def assert_same(self, one, other):
        torch.testing.assert_close(one.state_dict(), other.state_dict(), rtol=0, atol=0, equal_nan=True)

    def test_load_gives_every_tensor_bit_for_bit_and_nothing_warns(self):
        saved, loaded = stateful(1), stateful(2)
        self.assertEqual(warnings_of(signet.save, saved, self.path) + warnings_of(signet.load, self.path, loaded)
                         + warnings_of(signet.train, stateful(3), F.cross_entropy, (X, Y), rounds=0), [])
        self.assert_same(loaded, saved)
        self.assertEqual(signet.load(self.path).size, 18 + 8)

    def test_load_gives_lazy_layers_their_size(self):
        saved = nn.Sequential(nn.Linear(5, 3), nn.BatchNorm1d(3, affine=False)).eval()
        loaded = nn.Sequential(nn.LazyLinear(3), nn.LazyBatchNorm1d(affine=False)).eval()
        signet.save(saved, self.path)
        signet.load(self.path, loaded)
        self.assertTrue(loaded(X).equal(saved(X)))

    def test_a_large_frozen_part_is_left_out_and_must_be_the_same(self):
        def model_with(seed, outputs):
            model = stateful(seed, outputs)
            model[0].load_state_dict(stateful(1, outputs)[0].state_dict())
            return model

        saved, loaded = model_with(1, 84_000), model_with(2, 84_000)
        signet.save(saved, self.path)
        self.assertNotIn("0.weight", signet._read_safetensors(self.path)[0])
        signet.load(self.path, loaded)
        self.assert_same(loaded, saved)
        tensors = run_tensors(learner_of(saved, (X, Y)))
        learner_of(loaded, (X, Y)).adopt(tensors)
        other = model_with(3, 84_000)
        other[0].weight[7, 1] += 1e-6
        before = copy.deepcopy(other.state_dict())
        with self.assertRaisesRegex(ValueError, r"another frozen part .*0\.weight.*before you call signet.load"):
            signet.load(self.path, other)
        torch.testing.assert_close(other.state_dict(), before, equal_nan=True)
        with self.assertRaisesRegex(ValueError, r"another frozen part .*0\.weight.*same weights on all boards"):
            learner_of(other, (X, Y)).adopt(tensors)

    def test_a_board_takes_the_values_of_the_run_and_then_sends_only_what_changes(self):
        first, second = stateful(1), stateful(2)
        tensors = run_tensors(learner_of(first, (X, Y)))
        learner = learner_of(nn.DataParallel(second), (X, Y))
        with self.assertWarnsRegex(UserWarning, "replace this program's"):
            learner.adopt(tensors)
        learner.weights.set(signet._Weights(first).get())
        self.assert_same(second, first)
        list(learner.gradient(learner.weights.get(), signet.Round(0, 9, 64, 4, 1, 0)))
        state = learner.describe(learner.weights.get(), 64)["state"]
        self.assertEqual((state["constants"], [entry["name"] for entry in state["changing"]]),
                         ([], ["1.weight_u", "1.weight_v"]))
        # An evaluation is that of the run's model, although the board has trained on.
        self.assertFalse(second[1].weight_u.equal(first[1].weight_u))
        self.assertAlmostEqual(learner.evaluate(learner.weights.get()).loss,
                               F.cross_entropy(first.eval()(X), Y).item(), 5)
        del second.keys
        with self.assertRaisesRegex(ValueError, "untrained tensors keys, .*signet.save"):
            learner_of(second, (X, Y)).adopt(tensors)

    def test_a_run_that_cannot_save_them_gets_a_warning(self):
        [warning] = warnings_of(learner_of(stateful(1), (X, Y)).adopt, {"parameters": []})
        self.assertRegex(warning, "too old to save frozen parameters and buffers")
        self.assertEqual(warnings_of(learner_of(nn.Linear(5, 2), (X, Y)).adopt, {"parameters": []}), [])

    def test_a_row_that_is_not_finite_does_not_spoil_a_running_average(self):
        model, inputs = nn.Linear(5, 2), X.clone()
        model.register_buffer("level", torch.zeros(5))
        model.register_forward_pre_hook(lambda module, given: setattr(module, "level", module.level + given[0].mean(0)))
        inputs[20, 1] = torch.nan
        gradient_of(model, (inputs, Y))
        self.assertTrue(model.level.isfinite().all())

    def test_reload_reads_each_version_of_a_file_once(self):
        model, other = stateful(1), stateful(1)
        self.assertFalse(signet.reload(self.path, model))
        for seed in 2, 3:
            signet.save(stateful(seed), self.path + ".new")
            os.replace(self.path + ".new", self.path)
            self.assertEqual([signet.reload(self.path, one) for one in (model, model, other)], [True, False, True])
            self.assert_same(model, stateful(seed))
        signet.save(nn.Linear(2, 2), self.path)
        with self.assertRaisesRegex(ValueError, "the file lacks"):
            signet.reload(self.path, model)
        self.assertFalse(signet.reload(self.path, model))
        self.assert_same(model, stateful(3))
        with self.assertRaises(FileNotFoundError):
            signet.reload(self.path + ".typo/model.safetensors", model)


class Memory(nn.Linear):
    """Keeps its last rows once it has seen `delay` batches. With `recalls`, its answers depend on them."""

    def __init__(self, recalls=False, delay=0):
        super().__init__(5, 2)
        self.recalls, self.delay = recalls, delay
        self.register_buffer("rows", torch.ones(8, 5))
        self.register_buffer("batches", torch.tensor(0))

    def forward(self, inputs):
        if self.training:
            self.batches += 1
            if self.batches > self.delay:
                self.rows = torch.cat([self.rows, inputs])[-8:]
        scores = super().forward(inputs)
        return scores, torch.cdist(inputs, self.rows).amin(1) if self.recalls else None


class OwnBuffers(unittest.TestCase):
    START = {"rows": np.ones((8, 5), np.float32), "batches": np.array(0)}

    def report_after_round(self, learner, constants=(), changing=()):
        """The state that the board sends to a run that has these tensors of START."""
        state = {"constants": [signet._described(name, self.START[name]) for name in constants],
                 "changing": [signet._described(name, self.START[name]) for name in changing], "frozen_digest": ""}
        learner.adopt({"parameters": [], "state": state})
        list(learner.gradient(learner.weights.get(), signet.Round(0, 9, 64, 4, 1, 0)))
        report = learner.describe(learner.weights.get(), 64)["state"]
        return {name: values.tolist() for name, values in signet._state_in(report).items()}

    def test_one_that_predictions_do_not_need_stays_and_survives_a_merge(self):
        for delay in 0, 2:
            model = Memory(delay=delay)
            learner = learner_of(model, (X, Y))
            self.assertEqual([self.report_after_round(learner, self.START) for _ in range(2)], [{}, {}])
            self.assertEqual(model.batches, 8)
            self.assertTrue(all(row in X.tolist() for row in model.rows.tolist()))
            self.assertFalse(learner.merges())

    def test_random_augmentation_is_not_taken_for_its_effect(self):
        class Noisy(D.TensorDataset):
            def __getitem__(self, index):
                return X[index] + dice.random(), Y[index]

        dice = random.Random(1)
        self.assertEqual(self.report_after_round(learner_of(Memory(), Noisy(X)), self.START), {})

    def test_a_run_that_asks_for_it_gets_only_its_own_values(self):
        self.assertEqual(self.report_after_round(learner_of(Memory(), (X, Y)), changing=self.START),
                         {"rows": [[1] * 5] * 8, "batches": 0})

    def test_a_run_that_lacks_it_gets_zeros(self):
        model = Memory()
        model(X)
        self.assertEqual(self.report_after_round(learner_of(model, (X, Y))), {"rows": [[0] * 5] * 8, "batches": 0})

    def test_one_that_any_output_needs_is_refused_by_name(self):
        pattern = r"predictions need them: rows\. .*shared=\['rows'\]"
        for call in signet.check, functools.partial(signet.train, rounds=0):
            with self.assertRaisesRegex(ValueError, pattern):
                call(Memory(True), F.cross_entropy, (X, Y))
        late = learner_of(Memory(True, delay=2), (X, Y))
        with self.assertRaisesRegex(ValueError, pattern):
            self.report_after_round(late, self.START)

    def test_only_the_listed_ones_are_sent(self):
        model = Memory(True)
        self.assertLess(signet.check(model, F.cross_entropy, (X, Y), shared=["rows"]), 1e-4)
        report = self.report_after_round(learner_of(model, (X, Y), shared=["rows"]), self.START)
        self.assertEqual(report, {"rows": model.rows.tolist()})
        with self.assertRaisesRegex(ValueError, "shared lists row, .*state_dict"):
            signet.train(model, F.cross_entropy, (X, Y), rounds=0, shared=["row"])

    def test_a_constant_buffer_is_neither_sent_nor_overwritten_in_silence(self):
        def adopt(in_file, shared=()):
            """The program has filled its buffer with a row of the data."""
            start, model = nn.Linear(5, 2), nn.Linear(5, 2)
            start.register_buffer("row", in_file)
            model.register_buffer("row", X[0].clone())
            untrained = signet._Untrained(model, shared)
            untrained.adopt(signet._Untrained(start).describe())
            return model.row.tolist(), [entry["name"] for entry in untrained.describe()["constants"]]

        with self.assertRaisesRegex(ValueError, "lacks the buffers .?row"):
            adopt(None)
        for blank in torch.zeros(5), torch.ones(5):
            with self.assertRaisesRegex(ValueError, "only zeros or ones in the buffers .?row"):
                adopt(blank, ["row"])
        with self.assertWarnsRegex(UserWarning, "replace this program's in the buffers .?row"):
            self.assertEqual(adopt(X[1].clone()), (X[1].tolist(), []))
        self.assertEqual(adopt(X[0].clone()), (X[0].tolist(), []))
        self.assertEqual(adopt(None, ["row"]), (X[0].tolist(), ["row"]))

    def test_a_subclass_of_a_mechanism_sends_only_the_buffers_of_pytorch(self):
        class Recorder(quantization.MinMaxObserver):
            def forward(self, inputs):
                self.last = inputs[0].detach().clone()
                return super().forward(inputs)

        model = nn.Sequential(Recorder(), nn.Linear(5, 2))
        model[0].register_buffer("last", torch.zeros(5))
        report = self.report_after_round(learner_of(model, (X, Y)))
        self.assertEqual([report["0." + name] for name in ("min_val", "max_val", "last")], [X.min(), X.max(), [0] * 5])

    def test_the_names_of_batch_norm_do_not_make_a_buffer_shared(self):
        def model_with(step):
            model = nn.Linear(5, 2)
            model.register_buffer("running_mean", torch.zeros(5))
            model.register_buffer("running_var", torch.ones(5))
            model.register_forward_pre_hook(lambda own, given: given[0] - own.running_mean.lerp_(given[0][0], step))
            return model

        with self.assertRaisesRegex(ValueError, "need them: running_mean\\."):
            learner_of(model_with(0.5), (X, Y))
        self.report_after_round(learner_of(model_with(0.5), (X, Y), shared=["running_mean"]))
        constant = learner_of(model_with(0), (X, Y))
        constant.adopt({"parameters": [], "buffers": [{"name": "running_mean", "shape": [5], "values": [2] * 5}]})
        self.assertEqual(constant.describe(constant.weights.get(), 64)["buffers"][0]["values"], [2] * 5)


class MergedStatistics(unittest.TestCase):
    """A board whose rows are all of class 0, and a model that names class 0 below the mean."""

    def keeps_after_merge(self, merged_mean, norm=None, classes=Y * 0, **run):
        model = nn.Sequential(norm or nn.BatchNorm1d(1), nn.Linear(1, 2, bias=False))
        model[1].weight.data = torch.tensor([[-1.0], [1.0]])
        before = copy.deepcopy(dict(model.named_parameters()))
        learner = learner_of(model, (X[:, :1], classes))
        tensors = run_tensors(learner_of(model, (X[:, :1], classes)), **run)
        learner.adopt(tensors)
        learner.describe(learner.weights.get(), 64)
        tensors["buffers"][0]["values"] = [merged_mean]
        learner.adopt(tensors)
        list(learner.gradient(learner.weights.get(), signet.Round(0, 9, 64, 4, 1, 0)))
        report = learner.describe(learner.weights.get(), 64)
        self.assertEqual(report["buffers"][0]["values"] == [merged_mean], report["state"]["keeps_statistics"])
        torch.testing.assert_close(dict(model.named_parameters()), before, rtol=0, atol=0)
        return report["state"]["keeps_statistics"]

    def test_they_are_kept_if_they_clearly_raise_the_loss(self):
        with mock.patch.object(signet, "_SHIFT_GAIN_MAX", math.inf):
            self.assertEqual([self.keeps_after_merge(mean) for mean in (-2, X[:, 0].mean().item(), 2)],
                             [True, False, False])

    def test_they_are_kept_if_batch_statistics_hide_what_tells_the_classes_apart(self):
        frozen_bias = nn.BatchNorm1d(1)
        frozen_bias.bias.requires_grad_(False)
        for norm in nn.BatchNorm1d(1), nn.BatchNorm1d(1, affine=False), frozen_bias:
            self.assertTrue(self.keeps_after_merge(2, copy.deepcopy(norm)))
            self.assertFalse(self.keeps_after_merge(X[:, 0].mean().item(), norm))

    def test_the_same_holds_for_a_bias_that_is_computed(self):
        def pruned():
            return prune.identity(nn.BatchNorm1d(1), "bias")

        def parametrised():
            return parametrize.register_parametrization(nn.BatchNorm1d(1), "bias", nn.Tanh())

        for make in pruned, parametrised:
            self.assertEqual([self.keeps_after_merge(mean, make()) for mean in (2, X[:, 0].mean().item())],
                             [True, False])

    def test_a_board_with_all_classes_and_another_level_does_not_keep_them(self):
        self.assertFalse(self.keeps_after_merge(0.3, classes=(X[:, 0] > X[:, 0].median()).long()))

    def test_the_first_loss_and_the_decision_are_those_of_the_run(self):
        self.assertFalse(self.keeps_after_merge(-2, first_loss=100))
        self.assertTrue(self.keeps_after_merge(2, first_loss=100, keeps_statistics=True))


class FusedStatistics(unittest.TestCase):
    def test_a_layer_of_quantisation_aware_training_has_those_of_its_convolution(self):
        torch.manual_seed(5)
        model = nn.Sequential(nn.Conv1d(2, 3, 2), nn.BatchNorm1d(3), nn.Flatten(), nn.Linear(12, 2))
        inputs = 3 * torch.randn(1000, 2, 5) + 1
        outputs = model[0](inputs).detach()
        model = quantization.fuse_modules_qat(model, [["0", "1"]])
        model.qconfig = quantization.get_default_qat_qconfig("qnnpack")
        model = quantization.prepare_qat(model)
        for part in inputs.split(20) * 8:
            model(part)
        learner = learner_of(model, (inputs, torch.arange(1000) % 2))
        mean, variance = (torch.tensor(one["values"]) for one in learner.describe(learner.weights.get(), 64)["buffers"])
        torch.testing.assert_close(mean, outputs.mean((0, 2)), atol=0.1, rtol=0)
        torch.testing.assert_close(variance, outputs.var((0, 2)), atol=0, rtol=0.1)


class Seeds(unittest.TestCase):
    def test_a_gradient_follows_from_the_seed_with_dropout_batch_norm_and_augmentation(self):
        class Augmented(D.TensorDataset):
            def __getitem__(self, index):
                return X[index] * random.random() + signet.np.random.normal() + torch.randn(5), Y[index]

        model = nn.Sequential(nn.Linear(5, 8), nn.BatchNorm1d(8), nn.Dropout(), nn.Linear(8, 2))
        self.assertTrue(gradient_of(model, Augmented(X)).equal(gradient_of(model, Augmented(X))))


class Evaluation(unittest.TestCase):
    def test_it_takes_the_batches_of_the_job(self):
        model, sizes = nn.Linear(5, 2), []
        learner, expected = learner_of(model, (X, Y)), F.cross_entropy(model(X), Y).item()
        model.register_forward_pre_hook(lambda _, inputs: sizes.append(len(inputs[0])))
        learner.connect(16)
        self.assertAlmostEqual(learner.evaluate(learner.weights.get()).loss, expected, places=5)
        self.assertEqual(sizes, [14, 13, 13])


if __name__ == "__main__":
    unittest.main()
