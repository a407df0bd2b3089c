"""The names that Garrison's own scores have."""

import re

# Metric.java knows in which direction these are better. A user's score may replace one.
STANDARD = re.compile("(balanced-)?accuracy|loss|auc|average-precision|worst-recall|rmse|r2")
# Evaluations and histories use these names for other things
RESERVED = re.compile(
    "step|seed|rule|attack|defence|useless|epsilon|groups|skipped|top1-X-acc|exact-floor"
    "|rejected-liars|rejected-honest"
    "|(attack|baseline|best|certified|least|pooled|precision|recall|unsuspected|validation"
    "|worst-site|(mean|worst|min|max)-worker|worker-[0-9]+)-.*"
)
# Criterion.java knows these too
OF_WORKERS = re.compile("(mean|worst)-worker-(accuracy|loss)")


def is_own(name: str) -> bool:
    """Whether a score of an evaluation can only be the user's."""
    if re.match("(mean|worst|min|max)-worker-|worker-[0-9]+-", name):
        return not OF_WORKERS.fullmatch(name)
    return not (STANDARD.fullmatch(name) or RESERVED.fullmatch(name))
