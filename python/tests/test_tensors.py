"""The forms of get_tensors and set_tensors that programs of earlier releases use."""

import pickle
from types import SimpleNamespace

import numpy as np
import pytest
import torch
from safetensors.numpy import load_file
from scripted import Script
from test_layout import net, step, task
from torch import nn
from torch.utils._pytree import tree_map

from garrison import GarrisonError
from garrison.torch import get_tensors, save, set_tensors

pytestmark = pytest.mark.filterwarnings("error:the tensors lack")


class Saves(nn.Linear):
    def state_dict(self):
        return super().state_dict()


class Loads(nn.Linear):
    def load_state_dict(self, values):
        return super().load_state_dict({name.lower(): t for name, t in values.items()})


def wrapper(*shape):
    model = nn.Linear(*shape)
    return SimpleNamespace(state_dict=model.state_dict, load_state_dict=model.load_state_dict)


@pytest.mark.parametrize("make", [nn.Linear, Saves, Loads, wrapper])
def test_a_model_may_have_its_own_methods_and_a_missing_weight_warns(make, tmp_path):
    model, values = make(2, 2), get_tensors(nn.Linear(2, 2))
    set_tensors(model, values)
    save(model, tmp_path / "file")
    np.testing.assert_equal(load_file(tmp_path / "file"), values)
    with pytest.raises(RuntimeError, match="weight") as error:
        set_tensors(model, {"bias": np.ones(2)}, partial=False)
    assert isinstance(error.value, GarrisonError)
    with pytest.warns(match="lack 'weight'"):
        set_tensors(model, {"bias": np.full(2, 2)})
    np.testing.assert_equal(get_tensors(model), values | {"bias": np.full(2, 2)})
    set_tensors(model, {"bias": np.zeros(2)}, partial=True)
    np.testing.assert_equal(get_tensors(model), values | {"bias": np.zeros(2)})


def test_a_models_own_method_may_rename_tensors():
    set_tensors(model := Loads(1, 1), {"WEIGHT": np.ones((1, 1)), "BIAS": np.ones(1)})
    assert model(torch.ones(1)) == 2


def test_the_result_is_a_plain_dict():
    tensors = get_tensors(net().bfloat16())
    assert tree_map(lambda array: 2 * array, tensors)["head"] == 2
    assert b"garrison" not in pickle.dumps(tensors)


def test_frozen_tied_and_local_tensors_may_be_missing(tmp_path):
    set_tensors(model := net(), {"twin": np.zeros(1), "own": np.zeros(3)})
    assert model.head == 0
    for round in Script(tmp_path, [task(), *step(5)], model):
        set_tensors(model, tree_map(np.negative, round.tensors))
    assert model.twin == -5


def test_a_missing_layer_gives_a_warning():
    model = nn.ModuleDict({"shared": nn.PReLU(), "kept": nn.PReLU()})
    with pytest.warns(match="lack 'kept.weight'"):
        set_tensors(model, {"shared.weight": np.ones(1)})
    assert model["shared"].weight == 1


def test_a_pickle_of_release_0_3_0_keeps_its_marks(tmp_path, caplog):
    tensors = pickle.loads(
        b"cgarrison._description\nMarked\n(tR(dVmarks\n"
        b"cgarrison._description\nMarks\n((t(Vhead\nttRsb."
    )
    tensors["head"] = np.ones(1)
    list(Script(tmp_path, [task([])], tensors))
    assert "1 values are frozen at the site" in caplog.text
