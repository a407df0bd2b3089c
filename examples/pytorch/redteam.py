import garrison
import torch
from torch import nn
from torchvision import datasets, transforms

torch.manual_seed(0)
train, test = (datasets.MNIST("data", part, transforms.ToTensor(), download=True) for part in (True, False))
workers = torch.utils.data.random_split(train, [1 / 8] * 8)
model = nn.Sequential(nn.Conv2d(1, 8, 5, stride=2), nn.ReLU(), nn.Flatten(), nn.Linear(1152, 10))
device = torch.accelerator.current_accelerator(check_available=True) or "cpu"
model.to(device)
found = garrison.redteam(
    model, workers, nn.CrossEntropyLoss(), test=test, f=2,
    max_step=100, evaluation_delta=100, attacks="standard",
)
print(found.result["worst-attack"], found.report)
