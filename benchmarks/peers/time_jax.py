"""time_jax.py N F BATCH STEPS HIDDEN...: prints the milliseconds of a training step in a compiled JAX loop.

This is the loop that a researcher would write: all workers at once, and all steps in one call, with
worker momentum, Multi-Krum and SGD, on inputs in memory. Compiling and a first call are not timed.
"""

import sys
import time

import jax
import jax.numpy as jnp
from jax import Array
from jax.flatten_util import ravel_pytree

EXAMPLES = 5000
FEATURES = 784
CLASSES = 10


def multi_krum(rows: Array, f: int) -> Array:
    n = len(rows)
    kept = n - f - 2
    gram = rows @ rows.T
    distances = jnp.diag(gram) + jnp.diag(gram)[:, None] - 2 * gram
    # Each row is its own nearest neighbour
    scores = jnp.sort(distances, 1)[:, : kept + 1].sum(1)
    return jnp.zeros(n).at[jnp.argsort(scores)[:kept]].set(1 / kept) @ rows


def step_ms(n: int, f: int, batch: int, steps: int, hidden: int) -> float:
    keys = jax.random.split(jax.random.key(0), 5)
    inputs = jax.random.uniform(keys[0], (EXAMPLES, FEATURES))
    labels = jax.random.randint(keys[1], (EXAMPLES,), 0, CLASSES)
    layers = [0.03 * jax.random.normal(keys[2], (FEATURES, hidden)), jnp.zeros(hidden)]
    layers += [0.1 * jax.random.normal(keys[3], (hidden, CLASSES)), jnp.zeros(CLASSES)]
    start, unflatten = ravel_pytree(layers)

    def loss(flat: Array, x: Array, y: Array) -> Array:
        w1, b1, w2, b2 = unflatten(flat)
        scores = jax.nn.log_softmax(jax.nn.relu(x @ w1 + b1) @ w2 + b2)
        return -jnp.take_along_axis(scores, y[:, None], 1).mean()

    def train(flat: Array, xs: Array, ys: Array) -> Array:
        def step(state: tuple[Array, Array], key: Array) -> tuple[tuple[Array, Array], None]:
            flat, momenta = state
            picked = jax.random.randint(key, (n, batch), 0, EXAMPLES)
            momenta = 0.9 * momenta + 0.1 * jax.vmap(jax.grad(loss), (None, 0, 0))(flat, xs[picked], ys[picked])
            return (flat - 0.01 * multi_krum(momenta, f), momenta), None

        (trained, _), _ = jax.lax.scan(step, (flat, jnp.zeros((n, flat.size))), jax.random.split(keys[4], steps))
        return trained

    compiled = jax.jit(train)
    compiled(start, inputs, labels).block_until_ready()
    began = time.perf_counter()
    compiled(start, inputs, labels).block_until_ready()
    return (time.perf_counter() - began) / steps * 1e3


def main() -> None:
    n, f, batch, steps = map(int, sys.argv[1:5])
    for hidden in sys.argv[5:]:
        print("ms", step_ms(n, f, batch, steps, int(hidden)), flush=True)


if __name__ == "__main__":
    main()
