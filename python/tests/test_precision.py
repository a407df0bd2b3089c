import numpy as np
import pytest
import torch

from garrison._precision import as_loaded
from garrison.torch import get_tensors, set_tensors

NARROW = [torch.bfloat16, torch.float16]


def held(values, dtype):
    return torch.tensor(values).to(dtype).float().numpy()


@pytest.mark.parametrize("dtype", NARROW)
def test_a_converted_model_shows_its_type_and_is_rounded_as_pytorch_does(dtype):
    random = np.random.default_rng(0)
    wide = random.normal(size=(50, 40)) * 10.0 ** random.integers(-44, 4, (50, 40))
    ties = 1 + np.arange(64) / 2048
    sent = {"w": wide.T, "ties": ties, "scale": 1.0003, "empty": [], "full": [0.1, 0.2]}
    sent = {name: np.asarray(values, "f4") for name, values in sent.items()}
    trained = {name: held(np.asarray(-values), dtype) for name, values in sent.items()}
    loaded = as_loaded(sent, trained | {"full": sent["full"]})
    assert loaded.keys() == sent.keys() - {"full"}
    for name, values in loaded.items():
        np.testing.assert_array_equal(values, held(sent[name], dtype), strict=True)


@pytest.mark.parametrize("dtype", NARROW)
def test_get_tensors_states_the_type_of_even_one_value(dtype):
    model = torch.nn.ParameterDict({"narrow": torch.ones(1, dtype=dtype), "full": torch.ones(1)})
    sent = dict.fromkeys(model, np.float32([1.0003]))
    set_tensors(model, sent)
    assert as_loaded(sent, get_tensors(model)) == {"narrow": 1}


@pytest.mark.parametrize(
    "trained", [np.zeros(99), np.full(99, 129), np.arange(99) / 4, np.sin(np.arange(99))]
)
def test_round_numbers_in_full_precision_are_not_taken_for_a_narrow_type(trained):
    trained = trained.astype("f4")
    assert as_loaded({"w": trained + 0.001}, {"w": trained}) == {}


def test_a_value_beyond_the_narrow_type_stays_finite():
    assert as_loaded({"w": np.float32([1e6])}, {"w": np.float16([1])}) == {"w": 1e6}
