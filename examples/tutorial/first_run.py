"""Trains the README's first run and its controls, and draws FOLDER/first-run.svg."""

import argparse
import base64
import re
import subprocess
from pathlib import Path

GARRISON = Path(__file__).resolve().parents[2] / "bin/garrison"
TASK = "--model mlp --nb-workers 11 --until-step 1000"
ATTACK = "--f 2 --nb-real-byz-workers 2 --attack random,std:10"
# No run names a rate, so Garrison tunes each one's own
RUNS = {
    "recommended defence": ATTACK,
    "average": f"{ATTACK} --aggregator average",
    "average without an attack": "--aggregator average",
}
CAPTION = "A bar's height is the distance to the aggregate, on a logarithmic scale."


def garrison(*words: str | Path) -> None:
    subprocess.run([GARRISON, *words], check=True)


def workers_figure(run: Path) -> str:
    """The SVG that the run's report shows under "Each worker over time"."""
    page = (run / "report.html").read_text(encoding="utf-8")
    (encoded,) = re.findall(r'alt="workers against steps"[^>]*base64,([^"]+)', page)
    return base64.b64decode(encoded).decode()


def side_by_side(curves: str, workers: str) -> str:
    return f"""<svg xmlns="http://www.w3.org/2000/svg" width="1600" height="470"
  viewBox="0 0 1600 470">
<rect width="1600" height="470" fill="white"/>
{curves[curves.index("<svg") :]}
<g transform="translate(680)" font-family="DejaVu Sans, Verdana, sans-serif">
<text x="32" y="28" font-size="16" font-weight="bold">Each worker under the defence</text>
<text x="330" y="28" font-size="13">{CAPTION}</text>
<g transform="translate(0 30)">{workers}</g>
</g>
</svg>
"""


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="finished runs in it are reused")
    folder: Path = parser.parse_args().folder
    runs = [folder / label.replace(" ", "-") for label in RUNS]
    for run, defence in zip(runs, RUNS.values(), strict=True):
        garrison("train", *TASK.split(), *defence.split(), "--checkpoint-dir", run)
    curves = folder / "curves.svg"
    title = "2 of 11 workers send noise"
    options = ["--metrics", "acc", "--labels", ",".join(RUNS), "--title", title]
    garrison("plot", *runs, *options, "--size", "680x470", "--out", curves)
    picture = side_by_side(curves.read_text(encoding="utf-8"), workers_figure(runs[0]))
    (folder / "first-run.svg").write_text(picture, encoding="utf-8")


if __name__ == "__main__":
    main()
