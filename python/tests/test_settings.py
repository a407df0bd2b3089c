"""The operator's settings at a site."""

import pytest
from grpc import StatusCode

from garrison import GarrisonError, home


def test_a_round_has_the_settings_with_their_types_and_the_runs_length(server):
    values = {"2": 2, "1e-3": 0.001, "1.0": 1.0, "-.5": -0.5, "False": False, '"2"': "2"}
    values |= {text: text for text in ("007", "nan", "1e999", "1_0", "1.2.3", "Zürich", "")}
    typed = {f"k{k:02}": text for k, text in enumerate(values)}
    server.calls = [[{"settings": typed, "planned_steps": 9}, 0, "final"]]
    (round,) = server.site()
    assert (repr([*round.settings.values()]), round.total_rounds) == (repr([*values.values()]), 9)


def test_the_member_approves_each_change_of_the_settings(server):
    def approve():
        shown.extend(home.pending(server.home).values())
        home.approve(server.home, *home.pending(server.home))

    shown, server.on_pending = [], approve
    first = [{"settings": {"lr": "0.1", "b": "1"}}, StatusCode.UNAVAILABLE]
    server.calls = [first, first, [{"settings": {"lr": "a\nb\x9b"}}, "final"]]
    list(server.site(approve=True))
    assert len(shown) == 2 and "setting lr: 0.1\n" in shown[0]
    assert r'setting lr: "a\nb\u009b"' in shown[1]


@pytest.mark.parametrize("settings", [{"a\nb": "1"}, {"a": "1" * 201}])
def test_refuses_settings_that_a_member_could_not_read(server, settings):
    server.calls = [[{"settings": settings}]]
    with pytest.raises(GarrisonError, match="settings beyond"):
        list(server.site())
