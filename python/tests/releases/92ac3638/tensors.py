"""Uses of garrison.torch that this release allows, but that its own tests leave out."""

import pickle

import torch
from torch.utils._pytree import tree_map

from garrison.torch import get_tensors, set_tensors


class OwnMethods(torch.nn.Linear):
    def state_dict(self):
        return super().state_dict()

    def load_state_dict(self, values):
        return super().load_state_dict(values)


class Trainer:
    def __init__(self, model):
        self.state_dict, self.load_state_dict = model.state_dict, model.load_state_dict


torch.manual_seed(1)
model = torch.nn.Linear(2, 2)
for holder in model, OwnMethods(2, 2), Trainer(model):
    set_tensors(holder, tree_map(lambda array: 2 * array, get_tensors(holder)))
    tensors = get_tensors(holder)
    print(type(tensors), tensors, b"garrison" in pickle.dumps(tensors))
try:
    set_tensors(model, tensors | {"other": tensors["bias"]})
except RuntimeError:
    print("an unknown key is an error")
