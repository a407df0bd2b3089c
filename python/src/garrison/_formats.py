"""The latest format numbers that this package reads, and the check that all its readers share."""

from pathlib import Path

from garrison._errors import GarrisonError

# Java reads or writes these files too. A test compares the numbers with StoredFormat.java.
RUN = 10
SCHEMA = 7
OUTCOME = 5
DIGESTS = 2
COMPARISON = 1
HOME = 4
HOME_RECORDS = 1
PRIVACY_LEDGER = 3
SITES = 1


def check_format(source: Path | str, given: object, latest: int) -> None:
    """Refuses a format that this release does not know.

    Raises:
        GarrisonError: If it is a later one.
        ValueError: If it is no format number. The caller reports that like any other damage.
    """
    if type(given) is not int or given < 1:
        raise ValueError(f"not a format number: {given!r}")
    if given > latest:
        raise GarrisonError(
            f"{source}: has format {given}, and this release reads up to format {latest}, so"
            " a newer Garrison wrote it; upgrade this package"
        )
