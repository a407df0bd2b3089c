"""Samples persons, or other groups of examples, so that each moves a sum as one example does."""

import logging
import secrets
from collections.abc import Hashable, Iterable, Mapping, Sequence, Set
from datetime import date
from numbers import Number
from typing import Any
from uuid import UUID

from garrison._errors import GarrisonError
from garrison._sites.privacy import noise
from garrison._sites.privacy.person_keys import alike, canonical, is_marker

LOG = logging.getLogger("garrison")


class Groups:
    def __init__(self, keys: Any, rows: int) -> None:
        """Takes a key for each row. Equal values are one key, whatever tensor holds them."""
        given = type(keys).__name__
        exact = 2**24 if "float32" in str(getattr(keys, "dtype", "")).lower() else 2**53
        keys = keys.tolist() if hasattr(keys, "tolist") else keys
        if isinstance(keys, str | bytes | Mapping | Set) or not isinstance(keys, Iterable):
            raise GarrisonError(
                f"groups: expected a list with a key for each example, got {given}; give the"
                " column's values in the order of the data set"
            )
        if len(keys := list(keys)) != rows:
            raise GarrisonError(
                f"groups: expected a key for each of the {rows} examples, got {len(keys)};"
                " split and filter the keys together with the data set"
            )
        members: dict[Hashable, list[int]] = {}
        for row, key in enumerate(keys):
            members.setdefault(_plain(key, row), []).append(row)
        if len({_kind(key) for key in members}) > 1:
            raise GarrisonError(
                'groups: the keys are of several types, so that 7 and "7" would be two persons;'
                " convert them to one type"
            )
        _warn_of_spellings(members)
        _warn_of_markers(members)
        _warn_of_rounding(members, exact)
        self._members = list(members.values())

    def __len__(self) -> int:
        return len(self._members)

    def check_copies(self, origins: Sequence[int]) -> None:
        """Refuses an example whose copies are in several groups."""
        for rows in map(set, self._members):
            for row in rows:
                if origins[row] not in rows:
                    raise GarrisonError(
                        f"groups: rows {origins[row]} and {row} of the data set are the same"
                        " example, but have different keys; select the keys with the same indices"
                        " as the examples"
                    )

    def sample(self, rate: float) -> list[int]:
        """Takes each group independently, and one uniformly drawn row of each that is taken."""
        return [secrets.choice(self._members[group]) for group in noise.sample(len(self), rate)]


def check_unit(unit: str, groups: Groups | None) -> None:
    """Sampling groups does not keep a budget for rows: an added row could replace another."""
    if unit and groups is None:
        raise GarrisonError(
            f"the site's privacy budget is for each {unit}; give train_privately groups=, with"
            f" the {unit} of each example"
        )
    if groups is not None and not unit:
        raise GarrisonError(
            "groups: the site's privacy budget is for each row, and protects a person with several"
            " rows far less; add a unit such as unit:patient to a budget that is not yet charged,"
            " or leave groups out"
        )


def _plain(key: Any, row: int) -> Hashable:
    """Tensors, NaN and most objects are hashed by identity, which would make each row a group."""
    key = key.tolist() if hasattr(key, "tolist") else key
    if isinstance(key, list | tuple) and key:
        return tuple(_plain(part, row) for part in key)
    # Bytes may be a binary number, in which a space or a zero counts
    key = canonical(key) if isinstance(key, str) else key
    is_blank = isinstance(key, str | bytes) and not key.strip()
    if is_blank or not isinstance(key, str | bytes | Number | UUID | date) or key != key:
        raise GarrisonError(
            f"groups[{row}]: expected a text or a number, got {key!r}; give every example its"
            " key, or leave that example out"
        )
    return key


def _kind(key: Hashable) -> Hashable:
    if isinstance(key, tuple):
        return tuple(map(_kind, key))
    return Number if isinstance(key, Number) else type(key)


def _warn_of_spellings(keys: Iterable[Hashable]) -> None:
    seen: dict[Hashable, Hashable] = {}
    for key in keys:
        form = tuple(alike(part) if isinstance(part, str) else part for part in _parts(key))
        if (first := seen.setdefault(form, key)) != key:
            LOG.warning(
                "groups: keys like %r and %r are different units of the privacy budget; if they"
                " mean the same, spell them alike",
                first,
                key,
            )
            return


def _warn_of_markers(keys: Iterable[Hashable]) -> None:
    for key in keys:
        if any(isinstance(part, str) and is_marker(part) for part in _parts(key)):
            LOG.warning(
                "groups: %r looks like a missing key, but counts as one unit, so its examples are"
                " not protected together with their persons' others; give each its key, or leave"
                " them out",
                key,
            )
            return


def _warn_of_rounding(keys: Iterable[Hashable], exact: int) -> None:
    """From `exact` on, different whole numbers can become the same float."""
    for key in keys:
        if any(isinstance(part, float) and abs(part) >= exact for part in _parts(key)):
            LOG.warning(
                "groups: keys like %r may have lost digits, so that several persons share one;"
                " read the keys as texts",
                key,
            )
            return


def _parts(key: Hashable) -> list[Hashable]:
    if isinstance(key, tuple):
        return [part for inner in key for part in _parts(inner)]
    return [canonical(key.decode(errors="surrogateescape")) if isinstance(key, bytes) else key]
