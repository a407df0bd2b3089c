import io

import numpy as np
import pytest

from garrison import Rule
from garrison._flower.replies import Replies

SENT = {"w": np.full((2, 3), 1000, "f4"), "bn.running_var": np.ones(2), "count": np.array(7)}


def npy(array):
    file = io.BytesIO()
    np.save(file, array)
    return file.getvalue()


GOOD = {name: npy(array + 1) for name, array in SENT.items()}
HONEST = dict.fromkeys("abcd", GOOD)
BAD = {
    "shape": npy(np.ones((3, 2))),
    "nan": npy(np.full((2, 3), np.nan)),
    "overflow": npy(np.full((2, 3), 1e300)),
    "text": npy(np.full((2, 3), "a")),
    "pickle": npy(np.full((2, 3), None)),
    "short": GOOD["w"][:-4],
    "huge": GOOD["w"].replace(b"(2, 3), }" + b" " * 12, b"(2, 3000000000000), }"),
    "empty": b"",
}


def assert_honest(model):
    assert list(model) == list(SENT)
    for name, array in SENT.items():
        np.testing.assert_array_equal(model[name], array + 1, strict=True)


@pytest.mark.parametrize("spec", ["average", "multi-krum", "nnm trimmed-mean", "nnm krum"])
@pytest.mark.parametrize("fault", [*BAD, "names"])
def test_a_faulty_reply_costs_only_its_own_vote(spec, fault):
    reply = {**GOOD, "w": BAD[fault]} if fault in BAD else {"w": GOOD["w"]}
    model, excluded = Replies(Rule(spec, 5, 1)).aggregate(SENT, {**HONEST, "liar": reply})
    assert_honest(model)
    assert "liar" in excluded


def test_the_warning_about_a_misshapen_reply_names_both_shapes(caplog):
    Replies(Rule("median", 5, 1)).aggregate(SENT, {**HONEST, "liar": {**GOOD, "w": BAD["shape"]}})
    assert "array w: expected numbers of shape (2, 3), got float64 of shape (3, 2)" in caplog.text


@pytest.mark.filterwarnings("ignore")
def test_no_damaged_reply_changes_the_model():
    random, replies = np.random.default_rng(3), Replies(Rule("median", 5, 1))
    for _ in range(300):
        data = bytearray(GOOD["w"])
        data[random.integers(len(data))] = random.integers(256)
        assert_honest(replies.aggregate(SENT, {**HONEST, "liar": {**GOOD, "w": bytes(data)}})[0])


def test_clipping_sees_updates_and_statistics_get_the_median():
    liar = {**GOOD, "bn.running_var": npy(np.full(2, -50.0)), "count": npy(10**15)}
    replies = Replies(Rule("centered-clipping", 5, 1))
    assert_honest(replies.aggregate(SENT, {**HONEST, "liar": liar})[0])


@pytest.mark.parametrize("replies", [{}, {"a": {}}, {"a": GOOD, "b": {}}])
def test_too_few_replies_give_no_model(replies):
    assert Replies(Rule("krum", 5, 1)).aggregate(SENT, replies)[0] is None


@pytest.mark.parametrize("own, wire", [("f2", "f2"), ("f2", "f4"), ("f2", ">f8"), ("f4", "f4")])
def test_idle_clients_of_less_precision_change_nothing(own, wire):
    sent = {"w": np.sin(np.arange(50)), "bn.running_var": np.array(1.0001)}
    reply = {name: npy(array.astype(own).astype(wire)) for name, array in sent.items()}
    model, _ = Replies(Rule("median", 3, 1)).aggregate(sent, dict.fromkeys("abc", reply))
    np.testing.assert_equal(model, sent)
