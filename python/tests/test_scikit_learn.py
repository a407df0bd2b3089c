"""The manual's recipe, as it is written."""

import re

import numpy as np
import pytest
from conftest import HOME, finish, read_until, result


@pytest.mark.long
def test_a_linear_model_learns(federation, monkeypatch):
    monkeypatch.chdir(federation.folder)
    page = (HOME / "docs/reference/python.md").read_text()
    page = page.replace("127.0.0.1:7443", federation.address)
    (invite,) = re.findall(r"^\$ garrison (site invite .*)", page, re.MULTILINE)
    (train,) = re.findall(r"^\$ garrison (train --sites .*)", page, re.MULTILINE)
    *_, initial, site = re.findall("```python\n(.*?)```", page, re.DOTALL)
    x = np.random.default_rng(0).normal(size=(400, 10))
    y = (x.sum(1) > 0).astype(int)
    exec(initial, {})
    finish(federation.garrison(invite))
    read_until(server := federation.garrison(train.removesuffix("&")), "listening for sites")
    exec(site, names := {"x": x[:300], "y": y[:300], "x_test": x[300:], "y_test": y[300:]})
    accuracy = float(result(finish(server))["top1-X-acc"])
    assert accuracy == names["model"].score(x[300:], y[300:]) > 0.9
