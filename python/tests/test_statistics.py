import pytest
from flower_rounds import legacy_round, message_round

from garrison import GarrisonError


def train(k):
    """Client 0 reverses its update tenfold, and hides behind the most ordinary variance."""
    return -0.1 if k == 0 else 0.01, [10, 7, 9, 11, 13][k]


@pytest.mark.parametrize(
    "run, name, options",
    [
        (message_round, "bn.running_var", {}),
        (message_round, "bn/moving_variance", {}),
        (message_round, "bn/moving_mean:0", {"state": []}),
        (message_round, "spread", {"state": ["spread"]}),
        (message_round, "spread", {"state": [1]}),
        (legacy_round, "1", {"state": [1]}),
    ],
)
def test_statistics_do_not_hide_a_liar(run, name, options, caplog):
    assert run("multi-krum", {"0": 0, name: 1}, train, **options) == pytest.approx([0.01, 10])
    assert "state=[" not in caplog.text


@pytest.mark.parametrize("run", [message_round, legacy_round])
@pytest.mark.parametrize("options, warnings", [({}, 1), ({"state": []}, 0)])
def test_numbered_arrays_get_one_warning_unless_the_state_is_given(run, options, warnings, caplog):
    run("multi-krum", {"0": 0, "1": 1}, train, **options)
    assert caplog.text.count("state=[...]") == warnings


@pytest.mark.parametrize("state", [["var"], [2], [-1], [False, True], "1", 1])
def test_state_that_the_model_lacks_is_refused_before_any_client_trains(state):
    with pytest.raises(GarrisonError, match="^state: "):
        message_round("median", {"0": 0, "1": 1}, pytest.fail, state=state)
