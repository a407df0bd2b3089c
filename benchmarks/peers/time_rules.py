"""time_rules.py LIBRARY FORM ROWS N F D RULE...: prints the milliseconds of each rule."""

import json
import statistics
import sys
import time
from collections.abc import Callable
from importlib import import_module


def calls_ms(call: Callable[[], object], seconds: float, minimum: int) -> list[float]:
    times: list[float] = []
    end = time.perf_counter() + seconds
    while len(times) < minimum or time.perf_counter() < end:
        start = time.perf_counter()
        call()
        times.append(1000 * (time.perf_counter() - start))
    return times


def main() -> None:
    import numpy

    library, form, file = sys.argv[1:4]
    n, f, d = map(int, sys.argv[4:7])
    libraries = import_module("libraries")
    rows = numpy.fromfile(file, ">f4").astype("float32").reshape(n, d)
    calls = libraries.LIBRARIES[library][int(form)](rows, f)
    for rule in sys.argv[7:]:
        ms = None
        if rule in calls:
            calls_ms(calls[rule], libraries.WARM_UP_SECONDS.get(library, 0.2), 1)
            ms = statistics.median(calls_ms(calls[rule], 0.6, 3))
        print("ms", json.dumps(ms), flush=True)


if __name__ == "__main__":
    main()
