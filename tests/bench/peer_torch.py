#!/usr/bin/python3
"""The gradients of gradient_timer.cpp in PyTorch, with the same questions and answers."""
import statistics
import sys
import time

import torch
from torch import nn


def model_of(name):
    if name == "cnn":
        return nn.Sequential(nn.Conv2d(1, 32, 5), nn.ReLU(), nn.MaxPool2d(2), nn.Conv2d(32, 64, 5), nn.ReLU(),
                             nn.MaxPool2d(2), nn.Flatten(), nn.Linear(1024, 512), nn.ReLU(), nn.Linear(512, 10))
    if name == "mlp":
        return nn.Sequential(nn.Flatten(), nn.Linear(784, 256), nn.ReLU(), nn.Linear(256, 128), nn.ReLU(),
                             nn.Linear(128, 10))
    return nn.Sequential(nn.Flatten(), nn.Linear(784, 10))


def median_ms(name, samples, seconds):
    model, loss = model_of(name), nn.CrossEntropyLoss()
    images, labels = torch.rand(samples, 1, 28, 28), torch.randint(0, 10, (samples,))
    if name == "cnn":  # PyTorch's faster layout for convolutions
        model = model.to(memory_format=torch.channels_last)
        images = images.to(memory_format=torch.channels_last)

    def gradient():
        model.zero_grad()
        loss(model(images), labels).backward()

    for _ in range(3):
        gradient()
    times, end = [], time.process_time() + seconds
    while len(times) < 5 or time.process_time() < end:
        begun = time.process_time()
        gradient()
        times.append(time.process_time() - begun)
    return 1000 * statistics.median(times)


torch.set_num_threads(1)
for line in sys.stdin:
    name, samples, seconds = line.split()
    print(f"{median_ms(name, int(samples), float(seconds)):.4f}", flush=True)
