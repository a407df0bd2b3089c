"""What the environment tells a script about its site."""

import os
from pathlib import Path

from garrison._errors import GarrisonError

type PathName = str | os.PathLike[str]

number_was_read = False


def site_number() -> int:
    """This site's number in a rehearsal, from 0, by which a script takes its share of the data.

    A real site has only its own data, so it gets 0. `GARRISON_SITE_NUMBER` overrides that.
    """
    global number_was_read
    number_was_read = True
    number, count = _integer("GARRISON_SITE_NUMBER", 0), site_count()
    if number >= count:
        raise GarrisonError(
            f"GARRISON_SITE_NUMBER: expected 0 to {count - 1}, got {number}; correct it, or set"
            " GARRISON_SITE_COUNT"
        )
    return number


def site_count() -> int:
    """The number of sites in a rehearsal.

    A real site gets 1, so that it keeps all its data. `GARRISON_SITE_COUNT` overrides that.
    """
    return _integer("GARRISON_SITE_COUNT", 1)


def _integer(variable: str, least: int) -> int:
    text = os.environ.get(variable) or str(least)
    if not (text.isdecimal() and int(text) >= least):
        raise GarrisonError(f"{variable}: expected an integer of at least {least}, got {text!r}")
    return int(text)


def rehearsal_folder() -> Path | None:
    """This site's own, if `garrison site rehearse` has started the script."""
    named = os.environ.get("GARRISON_REHEARSAL")
    return Path(named) if named else None


def rehearsal_is_over() -> bool:
    """Whether a rehearsal's server has ended, and it is this site's turn to finish."""
    return (folder := rehearsal_folder()) is not None and (folder / "turn").exists()


def invitation_and_home(
    invitation: PathName | None, home: PathName | None
) -> tuple[PathName, PathName]:
    """A rehearsal's replace the script's, since it must not touch a real server or home."""
    if folder := rehearsal_folder():
        return folder / "invitation", folder / "home"
    if invitation is None:
        invitation = os.environ.get("GARRISON_INVITATION") or None
    if invitation is None:
        raise GarrisonError(
            "this site has no invitation; name its file in GARRISON_INVITATION, or try the script"
            " with: garrison site rehearse -- python SCRIPT"
        )
    if home is None:
        home = os.environ.get("GARRISON_SITE_HOME") or "site-home"
    return invitation, home
