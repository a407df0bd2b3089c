"""A privacy budget and what has been spent of it, as in PrivacyAccount.java."""

import math
from dataclasses import dataclass, replace

from garrison._errors import GarrisonError
from garrison._sites.privacy.accountant import ORDERS, conversion, cost

ROW = "row"
"""The unit by which a member chooses to protect single rows."""

_BOUNDS = {"epsilon": (0.01, 1000), "delta": (1e-18, 0.1), "rows": (1, 10**9)}
_MOST_GRADIENTS = 10**15
_LONGEST_UNIT = 100
_LEAST_SHARE = 1e-5
"""Of the budget, for each answer, since a server can time each one."""


@dataclass(frozen=True)
class Account:
    """A Rényi filter: the first charge fixes the order, since a server may adapt later settings.

    The fields are those of the ledger's file, in the order of its checksum; 0 stands for none.
    """

    epsilon: float
    delta: float
    rows: int = 0
    order: float = 0
    spent: float = 0
    gradients: int = 0
    rate: float = 0
    noise: float = 0

    unit = ""
    """What the member has named, such as "patient" or `ROW`; without one, a row is protected."""

    @property
    def group(self) -> str:
        """What the rows of a protected group share; empty if single rows are protected."""
        return "" if self.unit == ROW else self.unit

    def budget(self) -> str:
        rows = f",rows:{self.rows}" if self.rows else ""
        numbers = f"epsilon:{self.epsilon:.15g},delta:{self.delta:.15g}{rows}".replace("e-0", "e-")
        return f"{numbers},unit:{self.unit}" if self.unit else numbers

    def epsilon_spent(self) -> float:
        return max(0, self.spent + conversion(self.order, self.delta)) if self.gradients else 0

    def gradients_left(self, rate: float, noise: float) -> int:
        room = self._room(rate, noise, self._order_for(rate, noise))
        return max(0, min(_MOST_GRADIENTS - self.gradients, int(room)))

    def answers_left(self, rate: float, noise: float, each: int) -> int:
        """Of `each` gradients. Unlike `gradients_left`, this counts the least charge."""
        order = self._order_for(rate, noise)
        return max(
            0, int((self._allowance(order) - self.spent) / self._cost(rate, noise, each, order))
        )

    def share_of_answer(self, rate: float, noise: float, each: int) -> float:
        order = self._order_for(rate, noise)
        allowance = self._allowance(order)
        return self._cost(rate, noise, each, order) / allowance if allowance > 0 else math.inf

    def share_of(self, part: float) -> float:
        """The share of the budget that a part of `spent` is."""
        return part / self._allowance(self.order) if self.gradients else 0

    def charged(self, rate: float, noise: float, count: int) -> Account | None:
        """The account after one more answer, or None if its gradients do not all fit."""
        if count < 1:
            raise ValueError(f"count: expected at least 1, got {count}")
        order, gradients = self._order_for(rate, noise), self.gradients + count
        # Rounded up, so that no cost vanishes beside a large sum
        spent = math.nextafter(self.spent + self._cost(rate, noise, count, order), math.inf)
        if not (spent <= self._allowance(order) and gradients <= _MOST_GRADIENTS):
            return None
        return replace(self, order=order, spent=spent, gradients=gradients, rate=rate, noise=noise)

    def with_budget_of(self, other: Account) -> Account:
        if self.gradients and other.group != self.group:
            remedy = f"with unit:{self.unit or ROW}"
            raise GarrisonError(
                f"this home has spent part of its budget for each {self.unit or 'row'}, which does"
                f" not give that guarantee for each {other.unit or 'row'}; give the new budget"
                f" {remedy}, or leave the budget out to keep {self.budget()}"
            )
        kept = "order", "spent", "gradients", "rate", "noise"
        changed = replace(other, **{name: getattr(self, name) for name in kept})
        if changed != self and changed.epsilon_spent() > changed.epsilon:
            raise GarrisonError(
                f"this home has already spent epsilon {changed.epsilon_spent():.5g}, which is more"
                f" than {other.budget()} allows; leave the budget out to keep {self.budget()}"
            )
        return changed

    def _cost(self, rate: float, noise: float, count: int, order: float) -> float:
        return max(count * cost(rate, noise, order), _LEAST_SHARE * self._allowance(order))

    def _order_for(self, rate: float, noise: float) -> float:
        return self.order or max(ORDERS, key=lambda order: self._room(rate, noise, order))

    def _allowance(self, order: float) -> float:
        return self.epsilon - conversion(order, self.delta)

    def _room(self, rate: float, noise: float, order: float) -> float:
        return (self._allowance(order) - self.spent) / cost(rate, noise, order)


@dataclass(frozen=True)
class GroupAccount(Account):
    """An account with a named unit, whose ledger has one more field."""

    unit: str = ""


def parse_budget(text: str) -> Account:
    """Returns an account of which nothing is spent."""
    malformed = GarrisonError(
        'privacy_budget: expected text like "epsilon:3,delta:1e-5", with an optional rows:600'
        f" and unit:patient, got {text!r}"
    )
    pairs = [[word.strip() for word in part.split(":", 1)] for part in str(text).split(",")]
    try:
        words = {key: value for key, value in pairs}
        values = {k: int(v) if k == "rows" else float(v) for k, v in words.items() if k != "unit"}
    except ValueError:
        raise malformed from None
    if len(words) < len(pairs) or values.keys() - {"rows"} != {"epsilon", "delta"}:
        raise malformed
    for key, value in values.items():
        least, most = _BOUNDS[key]
        if not least <= value <= most:
            raise GarrisonError(
                f"privacy_budget: {key}: expected a number from {least} to {most}, got {value}"
            )
    unit = words.get("unit", "")
    if "unit" in words and not (0 < len(unit) <= _LONGEST_UNIT and unit.isprintable()):
        raise GarrisonError(
            f"privacy_budget: unit: expected a name of 1 to {_LONGEST_UNIT} characters, like"
            f" patient, got {unit!r}"
        )
    numbers = values["epsilon"], values["delta"], int(values.get("rows", 0))
    return GroupAccount(*numbers, unit=unit) if unit else Account(*numbers)
