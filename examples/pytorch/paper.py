"""Compares an own rule with two baselines under an own attack. Compile with: pdflatex paper.tex"""

from pathlib import Path
from typing import Any

import garrison
import numpy as np
import torch
from torch import nn

torch.manual_seed(0)
centres, labels = torch.randn(10, 20), torch.arange(3000) % 10
points = centres[labels] + 1.5 * torch.randn(3000, 20)  # Put your own data here
train, test = torch.utils.data.random_split(torch.utils.data.TensorDataset(points, labels), [2400, 600])


def net() -> nn.Module:
    return nn.Sequential(nn.Linear(20, 32), nn.ReLU(), nn.Linear(32, 10))


def nearest_mean(rows: Any, f: int) -> Any:
    """Averages the rows that are nearest to the median."""
    distances = np.linalg.norm(rows - np.median(rows, axis=0), axis=1)
    garrison.note("distance", distances)
    return rows[np.argsort(distances)[: len(rows) - f]].mean(axis=0)


class FlipHead:
    """Sends the honest mean, with the last layer's part reversed and enlarged."""

    def forge(self, view: garrison.AdversaryView) -> Any:
        tensors = view.to_tensors(view.honest.mean(axis=0))
        for name in view.output_layer:
            tensors[name] *= -5
        return view.to_row(tensors)


found = garrison.compare(
    net(), train, nn.CrossEntropyLoss(), test=test, model_fn=net, seeds=3,
    defences={"ours": nearest_mean, "median": "median", "clipping, τ = 0.1": "centered-clipping,tau:0.1"},
    attacks=["none", "little", FlipHead()], partition="dirichlet,alpha:0.5", nb_workers=9, f=2,
    lr=0.2, max_step=60, percent=True, spread="sd", bold=True,
    report_dir="comparison",  # A second call repeats only the runs whose code has changed
)
found.plot("curves.pdf", width="12cm", spread="sd")
Path("table.tex").write_text(found.latex, "utf-8")
Path("paper.tex").write_text(r"""\documentclass{article}
\usepackage{graphicx}
\begin{document}
\begin{table}[h] \centering \footnotesize \tabcolsep=4pt \input{table} \caption{Final test accuracy.} \end{table}
\begin{figure}[h] \centering \includegraphics{curves} \caption{Mean and deviation over the seeds.} \end{figure}
\end{document}
""")
