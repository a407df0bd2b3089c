"""A small net's training steps beside a compiled JAX loop."""

from pathlib import Path

from processes import BIN, Timing
from short_runs import Side
from tables import print_head, print_ratio, with_version
from torch_table import fastest
from training import Training, train

BY_HIDDEN_UNITS = {16: Training("mlp", 17, 4, 32, 4000, []), 100: Training("mlp", 12, 2, 25, 4000, [])}
# A compiled loop has its full speed from the start
JAX_STEPS = 400


def warm_step(training: Training, hidden: int, folder: Path) -> Timing:
    """The mean over the run's second half, by the wall clock, since JAX's compiling does not count either."""
    lines, megabytes = train(training, folder, {"model": f"mlp,hidden:{hidden}", "worker-momentum": 0.9})
    ends = [float(line["wall_time_s"]) for line in lines[len(lines) // 2 - 1 :]]
    return Timing(1000 * (ends[-1] - ends[0]) / (len(ends) - 1), megabytes)


def beside_jax(turns: int, folder: Path) -> None:
    # No archive of classes may be made beside a timed run
    Side(BIN, {}).seconds(["train", "--help"], str(folder))
    print_head("work", "Garrison, ms", f"{with_version('jax')}, ms", "speed-up (range)", "peak MB of each")
    for hidden, training in BY_HIDDEN_UNITS.items():
        ours, theirs = [], []
        for _ in range(turns):
            ours.append(warm_step(training, hidden, folder))
            theirs.append(fastest("time_jax.py", [training.n, training.f, training.batch, JAX_STEPS], [str(hidden)])[0])
        print_ratio(f"step with {hidden} hidden units, n = {training.n}, batch {training.batch}", ours, theirs)
