import pytest

from garrison._bridge.keywords import with_keywords


@pytest.mark.parametrize(
    ("message", "worded"),
    [
        ("--nb-workers: missing", "nb_workers: missing"),
        ("half of --nb-workers 6; give --lr 0.5.", "half of nb_workers=6; give lr=0.5."),
        ("or give --overwrite", "or give overwrite=True"),
        ("give --aggregator decode", 'give aggregator="decode"'),
        ("give --attack one that forges rows", "give attack one that forges rows"),
        (
            "unknown option --epoch; see --help",
            "unknown keyword epoch; see help(garrison.simulate)",
        ),
    ],
)
def test_flags_become_keywords(message, worded):
    assert with_keywords(message) == worded


@pytest.mark.parametrize(
    "message", ['got "--a-b"', "runs/--a-b and a--b", "try garrison watch run --port 80"]
)
def test_the_users_text_and_commands_stay(message):
    assert with_keywords(message) == message
