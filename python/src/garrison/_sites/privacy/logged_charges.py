"""What a home's log proves about its ledger, as in LoggedCharges.java."""

import re

from garrison._errors import GarrisonError
from garrison._sites.privacy.account import Account
from garrison._sites.storage.home import Home


def checked_run_costs(home: Home, account: Account) -> dict[str, float]:
    """The cost of each run that got an update under the budget. Refuses an outdated ledger."""
    budgeted, gradients, costs = False, 0, dict[str, float]()
    for entry in filter(None, home.log.entries()):
        if entry["kind"] == "limits":
            budgeted |= bool(re.match("(--)?privacy.budget ", entry.get("text", "")))
        elif entry["kind"] == "update" and (budgeted or "gradients" in entry):
            # An update of Garrison 0.3.0 has no count, and took at least one gradient
            gradients = max(gradients, entry.get("gradients", gradients + 1))
            costs[entry["run"]] = max(costs.get(entry["run"], 0), entry.get("run-cost", 0))
    if account.gradients < gradients:
        raise GarrisonError(
            f"{home.path / 'privacy.json'}: the privacy ledger is older than the home's log: it has"
            f" {account.gradients} gradients, and the log at least {gradients}; put the latest"
            " ledger back, or regard the budget as spent"
        )
    return costs
