"""The table of private steps beside Opacus. The first turn finds each side's fastest setting."""

import csv
import sys
from pathlib import Path

from processes import CORES, Timing, peer
from tables import print_head, print_ratio, with_version
from training import EXAMPLES, Training, garrison_step

MODES = ["hooks", "functorch", "ew", "ghost"]
TRAININGS = [Training("mlp", 1, 0, 240, 4000, MODES), Training("opacus-cnn", 1, 0, 240, 100, MODES)]


def warm_and_whole(
    training: Training, folder: Path, options: dict[str, object]
) -> tuple[Timing, Timing]:
    """The mean step of a run's second half, since Opacus is warmed up too, and that of the whole run."""
    whole = garrison_step(training, folder, options)
    lines = csv.DictReader((folder / training.model / "metrics.csv").read_text().splitlines())
    ends = [float(line["wall_time_s"]) for line in lines][training.steps // 2 - 1 :]
    return whole._replace(ms=1000 * (ends[-1] - ends[0]) / (len(ends) - 1)), whole


def fastest(training: Training, modes: list[str], threads: list[int]) -> tuple[Timing, str, int]:
    found = [
        (timing, mode, t)
        for t in threads
        for mode, timing in peer(
            "time_private_steps.py", [training.model, training.batch], modes, t
        ).items()
        if timing
    ]
    if not found:
        sys.exit(
            f"error: {training.model} failed in the modes {', '.join(modes)}; the reason is above"
        )
    return min(found)


def beside_opacus(turns: int, folder: Path) -> None:
    print_head(
        "work",
        "Garrison, ms",
        f"{with_version('opacus')}, ms",
        "speed-up (range)",
        "peak MB of each",
    )
    notes = []
    for training in TRAININGS:
        private = {
            "aggregator": "average",
            "privacy": f"rate:{training.batch / EXAMPLES['train']},noise:1.3,clip:1.5",
        }
        our_threads = their_threads = site_threads = sorted({1, CORES})
        ours, theirs, sites, modes = [], [], [], training.forms
        for _ in range(turns):
            our, threads = min(
                (warm_and_whole(training, folder, {**private, "worker-threads": t}), t)
                for t in our_threads
            )
            their, mode, peer_threads = fastest(training, modes, their_threads)
            site, _, best = fastest(training, ["site"], site_threads)
            site_threads = [best]
            sites.append(site)
            our_threads, their_threads, modes = [threads], [peer_threads], [mode]
            ours.append(our)
            theirs.append(their)
        print_ratio(
            f"private step of `{training.model}` ({mode}, threads: {threads} / {peer_threads})",
            [warm for warm, _ in ours],
            theirs,
        )
        print_ratio(
            f"the same over all {training.steps:,} steps", [whole for _, whole in ours], theirs
        )
        print_ratio(
            f"the same step at a PyTorch site (threads: {best} / {peer_threads})", sites, theirs
        )
        plain = garrison_step(
            training, folder, {"aggregator": "average", "worker-threads": threads}
        )
        notes.append(
            f"Without privacy, Garrison's step of `{training.model}` takes {plain.ms:.2f} ms and {plain.megabytes:,.0f} MB."
        )
    print("", *notes, sep="\n")
