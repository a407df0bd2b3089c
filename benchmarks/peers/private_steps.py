"""The table of private steps beside Opacus. The first turn finds each side's fastest setting."""

import csv
import sys
from pathlib import Path
from statistics import median

from java_site import java_site_step
from processes import BIN, CORES, Timing, peer
from tables import print_head, print_ratio, print_row, shares, with_version
from training import EXAMPLES, Training, garrison_step

MODES = ["hooks", "functorch", "ew", "ghost"]
TRAININGS = [Training("mlp", 1, 0, 240, 4000, MODES), Training("opacus-cnn", 1, 0, 240, 100, MODES)]
# The batch size, and the modes of Opacus that take the model
SITES = {
    "mlp": (240, MODES),
    "opacus-cnn": (240, MODES),
    "minilm-lora": (32, ["hooks", "ghost"]),
    "table": (240, MODES),
}


def warm_and_whole(
    training: Training, folder: Path, options: dict[str, object]
) -> tuple[Timing, Timing]:
    """The mean step of a run's second half, since Opacus is warmed up too, and that of the whole run."""
    whole = garrison_step(training, folder, options)
    lines = csv.DictReader((folder / training.model / "metrics.csv").read_text().splitlines())
    ends = [float(line["wall_time_s"]) for line in lines][training.steps // 2 - 1 :]
    return whole._replace(ms=1000 * (ends[-1] - ends[0]) / (len(ends) - 1)), whole


def fastest(
    model: str, batch: int, modes: list[str], threads: list[int], home: Path = BIN.parent
) -> tuple[Timing, str, int]:
    found = [
        (timing, mode, t)
        for t in threads
        for mode, timing in peer(
            "time_private_steps.py", [model, batch], modes, t, PEERS_HOME=str(home)
        ).items()
        if timing
    ]
    if not found:
        sys.exit(f"error: {model} failed in the modes {', '.join(modes)}; the reason is above")
    return min(found)


def sites_beside_opacus(turns: int, baseline: Path | None) -> None:
    homes = [BIN.parent, *([baseline.absolute()] if baseline else [])]
    columns = "Garrison, ms", f"{with_version('opacus')}, ms", "over Opacus's time (range)"
    print_head(
        "a site's step",
        *columns,
        "peak MB of each",
        *["the baseline's ratio"][: len(homes) - 1],
        "with batched=False",
    )
    for model, (batch, modes) in SITES.items():
        threads = {side: sorted({1, CORES}) for side in [*homes, "lone", "opacus"]}
        timings: dict[object, list[Timing]] = {side: [] for side in threads}
        for _ in range(turns):
            for home in homes:
                if model == "table":
                    timings[home].append(java_site_step(home / "bin", batch))
                else:
                    timing, _, best = fastest(model, batch, ["site"], threads[home], home)
                    timings[home].append(timing)
                    threads[home] = [best]
            if model != "table":
                timing, _, best = fastest(model, batch, ["lone"], threads["lone"])
                timings["lone"].append(timing)
                threads["lone"] = [best]
            timing, mode, best = fastest(model, batch, modes, threads["opacus"])
            timings["opacus"].append(timing)
            modes, threads["opacus"] = [mode], [best]
        ms = {side: [timing.ms for timing in found] for side, found in timings.items()}
        ratios = [shares(ms[home], ms["opacus"]) for home in homes]
        pair = homes[0], "opacus"
        print_row(
            f"`{model}` in {'Java' if model == 'table' else 'PyTorch'} ({modes[0]})",
            *(f"{median(ms[side]):,.1f}" for side in pair),
            ratios[0],
            " / ".join(f"{median(t.megabytes for t in timings[side]):,.0f}" for side in pair),
            *ratios[1:],
            shares(ms["lone"], ms["opacus"]) if ms["lone"] else "",
        )


def beside_opacus(turns: int, folder: Path, baseline: Path | None) -> None:
    sites_beside_opacus(turns, baseline)
    print()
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
        our_threads = their_threads = sorted({1, CORES})
        ours, theirs, modes = [], [], training.forms
        for _ in range(turns):
            our, threads = min(
                (warm_and_whole(training, folder, {**private, "worker-threads": t}), t)
                for t in our_threads
            )
            their, mode, peer_threads = fastest(
                training.model, training.batch, modes, their_threads
            )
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
        plain = garrison_step(
            training, folder, {"aggregator": "average", "worker-threads": threads}
        )
        notes.append(
            f"Without privacy, Garrison's step of `{training.model}` takes {plain.ms:.2f} ms and {plain.megabytes:,.0f} MB."
        )
    print("", *notes, sep="\n")
