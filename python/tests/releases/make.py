"""make.py FILE: run it with a release's package installed, to store what that release pickles."""

import pickle
import sys
from pathlib import Path

import numpy as np

from garrison import Attack, PreAggregator, Rule

first, second = np.random.default_rng(1).normal(size=(2, 5, 3)).tolist()
cases = []
for one, count in (
    (Rule("nnm centered-clipping,tau:0.1", 5, 1), 5),
    (PreAggregator("server-momentum", 5, 1), 5),
    (Attack("random", 5, 1, seed=3), 4),
    (Attack("optimal-little", 7, 2, against="multi-krum"), 5),
):
    one(np.array(first[:count]))
    pickled, state = pickle.dumps(one), one.state_dict()
    cases.append((pickled, state, second[:count], one(np.array(second[:count])).tolist()))
Path(sys.argv[1]).write_bytes(pickle.dumps(cases))
