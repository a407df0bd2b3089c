"""The queue for a site's late processes. Here, one process plays both ranks."""

from functools import partial
from types import SimpleNamespace

import pytest
from torch.distributed import HashStore

from garrison import GarrisonError
from garrison._sites import membership


@pytest.fixture
def ranks(monkeypatch):
    def member(rank):
        dist = SimpleNamespace(
            get_rank=lambda: rank, get_world_size=lambda: 2, is_initialized=lambda: True
        )
        return membership.Membership(dist, store)

    monkeypatch.setattr(membership, "_GRACE_SECONDS", 0)
    store = HashStore()
    first, second = member(0), member(1)
    with first.opening():
        pass
    yield first, second
    first._stop()


@pytest.mark.parametrize("count, size", [(3, 1 << 30), (1000, 8)])
def test_a_late_process_gets_all_messages_in_order(ranks, count, size):
    (first, second), sent = ranks, []
    assert first.begin(admits_late=True)
    for k in range(count):
        first.deliver(partial(sent.append, k), size)
    assert not sent and second.begin(admits_late=True)
    first.deliver(partial(sent.append, count), size)
    assert sent == list(range(count + 1))


@pytest.mark.parametrize("count, size", [(4, 1 << 30), (1001, 8)])
def test_a_process_that_comes_after_the_queue_is_full_is_refused(ranks, count, size):
    (first, second), sent = ranks, []
    first.begin(admits_late=True)
    for k in range(count):
        first.deliver(partial(sent.append, k), size)
    with pytest.raises(GarrisonError, match="gone on without this one; give distributed=True"):
        second.begin(admits_late=True)
    first.deliver(partial(sent.append, count), size)
    assert not sent


def test_a_private_site_admits_no_late_process(ranks):
    first, second = ranks
    assert not first.begin(admits_late=False)
    with pytest.raises(GarrisonError, match="gone on without this one"):
        second.begin(admits_late=False)
