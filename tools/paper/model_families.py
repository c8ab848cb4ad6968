"""Small PyTorch models of the kinds that users bring, with PyTorch's initial values."""

import dataclasses
from typing import Callable

import torch
from torch import nn

import model_data as data


def perceptron(inputs: int, *widths: int) -> nn.Module:
    layers = [nn.Flatten()]
    for width in widths:
        layers += [nn.Linear(inputs, width), nn.ReLU()]
        inputs = width
    return nn.Sequential(*layers[:-1])


def with_batch_norm() -> nn.Module:
    return nn.Sequential(perceptron(196, 64), nn.BatchNorm1d(64), nn.ReLU(), nn.Dropout(0.2), perceptron(64, 32, 10))


class ResidualNetwork(nn.Module):
    def __init__(self, norm: Callable[[int], nn.Module] = lambda channels: nn.GroupNorm(4, channels)) -> None:
        super().__init__()

        def convolution(inputs: int, outputs: int, stride: int) -> nn.Module:
            return nn.Sequential(nn.Conv2d(inputs, outputs, 3, stride, 1), norm(outputs))

        self.stem = nn.Sequential(convolution(1, 12, 2), nn.ReLU(), convolution(12, 24, 2), nn.ReLU())
        self.residual = nn.Sequential(convolution(24, 24, 1), nn.ReLU(), convolution(24, 24, 1))
        self.classes = nn.Linear(24, 10)

    def forward(self, pictures: torch.Tensor) -> torch.Tensor:
        features = self.stem(pictures)
        return self.classes((features + self.residual(features)).relu().mean((2, 3)))


def plain_cnn() -> nn.Module:
    return nn.Sequential(nn.Conv2d(1, 8, 5), nn.ReLU(), nn.MaxPool2d(2), nn.Dropout(0.1), perceptron(200, 48, 10))


def signal_network() -> nn.Module:
    return nn.Sequential(nn.Conv1d(3, 16, 8, 2), nn.ReLU(), nn.Conv1d(16, 32, 5, 2), nn.ReLU(), nn.AvgPool1d(9),
                         perceptron(32, 32, data.FAULTS))


def large_signal_network() -> nn.Module:
    return nn.Sequential(nn.Conv1d(3, 64, 8, 2), nn.ReLU(), nn.Conv1d(64, 256, 5, 2), nn.ReLU(), nn.AvgPool1d(9),
                         perceptron(256, 1024, 768, data.FAULTS))


class ForecastGru(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.gru = nn.GRU(3, 32, batch_first=True)
        self.following = nn.Linear(32, 3)

    def forward(self, readings: torch.Tensor) -> torch.Tensor:
        return self.following(self.gru(readings)[1][0])


class CharacterLstm(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.characters = nn.Embedding(data.CHARACTERS, 12)
        self.lstm = nn.LSTM(12, 48)
        self.following = nn.Linear(48, data.CHARACTERS)

    def forward(self, text: torch.Tensor) -> torch.Tensor:
        states, _ = self.lstm(self.characters(text.T))
        return self.following(states).permute(1, 2, 0)


class CharacterTransformer(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.characters = nn.Embedding(data.CHARACTERS, 32)
        self.positions = nn.Parameter(torch.randn(data.CONTEXT, 1, 32))
        self.layer = nn.TransformerEncoderLayer(32, 4, 128, dropout=0)
        self.following = nn.Linear(32, data.CHARACTERS)
        self.mask = nn.Transformer.generate_square_subsequent_mask(data.CONTEXT)

    def forward(self, text: torch.Tensor) -> torch.Tensor:
        return self.following(self.layer(self.characters(text.T) + self.positions, self.mask)).permute(1, 2, 0)


def bag_of_words() -> nn.Module:
    return nn.Sequential(nn.EmbeddingBag(data.WORDS, 8), nn.Linear(8, len(data.TOPICS)))


@dataclasses.dataclass
class Family:
    model: Callable[[], nn.Module]
    samples: Callable[[], data.Samples]
    batch: int  #: of one board
    pretraining: Callable[[], data.Samples] | None = None


FAMILIES = {
    "dense": Family(lambda: perceptron(196, 64, 32, 10), data.pictures, 64),
    "batch-norm": Family(with_batch_norm, data.pictures, 64),
    "residual-cnn": Family(ResidualNetwork, data.pictures, 16),
    "residual-batch-norm": Family(lambda: ResidualNetwork(nn.BatchNorm2d), data.pictures, 16),
    "fine-tuning": Family(ResidualNetwork, data.pictures, 16, data.inverted_pictures),
    "1d-cnn": Family(signal_network, data.vibrations, 16),
    "lstm": Family(CharacterLstm, data.next_characters, 16),
    "transformer": Family(CharacterTransformer, data.next_characters, 16),
    "embedding": Family(bag_of_words, data.topics, 32),
    "autoencoder": Family(lambda: perceptron(196, 64, 16, 64, 196), data.reconstructions, 32),
    "unscaled-targets": Family(lambda: perceptron(98, 64, 32, 4), data.hidden_pixels, 32),
    # These two took no part in choosing the rule for the rate.
    "plain-cnn": Family(plain_cnn, data.pictures, 16),
    "gru-forecast": Family(ForecastGru, data.next_readings, 32),
    # This one takes minutes, so it is only for single runs of model_run.py.
    "large-1d-cnn": Family(large_signal_network, data.vibrations, 16),
}
