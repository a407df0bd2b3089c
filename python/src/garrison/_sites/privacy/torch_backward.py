"""Differentiates one loss. A weight that it does not reach gets None, and never zeros."""

from collections.abc import Sequence
from contextlib import ExitStack
from typing import Any

import torch
from torch.autograd.function import BackwardCFunction

Gradients = Sequence[torch.Tensor | None]


def differentiate(loss: torch.Tensor, weights: Sequence[torch.Tensor]) -> Gradients:
    """Chooses the method by this loss's own graph, so that no other example has a say.

    `autograd.grad` computes only what the weights need. But it cannot see the weights that a
    custom function uses inside, as reentrant checkpoints and reversible layers do.
    """
    if any(isinstance(node, BackwardCFunction) for node in _nodes(loss)):
        return backward(loss, weights)
    return list(torch.autograd.grad(loss, weights, allow_unused=True))


def backward(loss: torch.Tensor, weights: Sequence[torch.Tensor]) -> Gradients:
    """An ordinary `backward()`, which leaves no gradient behind in the graph's leaves."""
    leaves = (node.variable for node in _nodes(loss) if node.name().endswith("::AccumulateGrad"))
    with ExitStack() as stack:
        for leaf in {*weights, *leaves}:
            stack.callback(setattr, leaf, "grad", leaf.grad)
            leaf.grad = None
            # Such a hook usually steps an optimizer, whose state would reach the next example
            if hooks := leaf._post_accumulate_grad_hooks:
                stack.callback(hooks.update, dict(hooks))
                hooks.clear()
        # Examples may share a part of the graph, such as features that were computed beforehand
        torch.autograd.backward(loss, retain_graph=True)
        return [weight.grad for weight in weights]


def _nodes(loss: torch.Tensor) -> set[Any]:
    nodes, waiting = set(), [loss.grad_fn]
    while waiting:
        if (node := waiting.pop()) is not None and node not in nodes:
            nodes.add(node)
            waiting += [earlier for earlier, _ in node.next_functions]
    return nodes
