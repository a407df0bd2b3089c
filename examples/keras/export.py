"""Writes a Keras model as a SavedModel that Garrison can train.

For Keras 3 on TensorFlow 2.19. README.md lists the models that it does not handle.
"""

import os
import sys

os.environ["KERAS_BACKEND"] = "tensorflow"

import keras
import tensorflow as tf

# Of all BatchNormalization layers: their default. It takes the batch's own mean and variance out
# of the running averages that Keras returns.
MOMENTUM = 0.99


def join(tensors):
    return tf.concat([tf.reshape(tensor, [-1]) for tensor in tensors], axis=0)


def cut(joined, like):
    pieces = tf.split(joined, [array.size for array in like])
    return [tf.reshape(piece, array.shape) for piece, array in zip(pieces, like)]


def is_float(value):
    return tf.as_dtype(value.dtype).is_floating


def vector(name, like):
    return tf.TensorSpec([sum(array.size for array in like)], tf.float32, name)


def export(model, folder):
    """model: built, one input, float32; its outputs are logits, [n, classes]."""
    weights = [variable.numpy() for variable in model.trainable_variables]
    others = [variable.numpy() for variable in model.non_trainable_variables]
    averages = [value for value in others if is_float(value)]

    def non_trainable(state, seed):
        """Averages from state; the two numbers of each seed generator from seed."""
        floats = iter(state)
        return [
            next(floats) if is_float(value) else tf.cast(tf.stack([seed, k]), value.dtype)
            for k, value in enumerate(others)
        ]

    def losses(targets, logits):
        return tf.nn.sparse_softmax_cross_entropy_with_logits(labels=targets, logits=logits)

    def gradient(parameters, inputs, targets, seed):
        with tf.GradientTape() as tape:
            tape.watch(parameters)
            logits, updated, penalties = model.stateless_call(
                cut(parameters, weights),
                non_trainable(averages, seed),
                inputs,
                training=True,
                return_losses=True,
            )
            loss = tf.reduce_mean(losses(targets, logits)) + sum(penalties)
        results = {"loss": loss, "gradient": tape.gradient(loss, parameters)}
        if averages:
            new = join([value for value in updated if is_float(value)])
            results["state"] = (new - MOMENTUM * join(averages)) / (1 - MOMENTUM)
        return results

    def evaluate(parameters, inputs, targets, state):
        logits, _ = model.stateless_call(
            cut(parameters, weights),
            non_trainable(state, tf.constant(0, tf.int64)),
            inputs,
            training=False,
        )
        hits = tf.equal(tf.argmax(logits, axis=1), targets)
        return {
            "loss": tf.reduce_sum(losses(targets, logits)),
            "correct": tf.reduce_sum(tf.cast(hits, tf.int32)),
            "outputs": logits,
        }

    def evaluate_with_state(parameters, inputs, targets, state):
        return evaluate(parameters, inputs, targets, cut(state, averages))

    def evaluate_without_state(parameters, inputs, targets):
        return evaluate(parameters, inputs, targets, [])

    def initial():
        first = {"parameters": join(weights)}
        if averages:
            first["state"] = join(averages)
        return first

    batch = [
        vector("parameters", weights),
        tf.TensorSpec([None, *model.input_shape[1:]], tf.float32, "inputs"),
        tf.TensorSpec([None], tf.int64, "targets"),
    ]
    seed = tf.TensorSpec([], tf.int64, "seed")
    if averages:
        evaluation = tf.function(
            evaluate_with_state, input_signature=[*batch, vector("state", averages)]
        )
    else:
        evaluation = tf.function(evaluate_without_state, input_signature=batch)
    signatures = {
        "gradient": tf.function(gradient, input_signature=[*batch, seed]),
        "evaluate": evaluation,
        "initial": tf.function(initial, input_signature=[]),
    }
    tf.saved_model.save(
        tf.Module(),
        folder,
        signatures={name: f.get_concrete_function() for name, f in signatures.items()},
    )


if __name__ == "__main__":
    export(
        keras.Sequential(
            [
                keras.Input((28, 28, 1)),
                keras.layers.Conv2D(16, 5, strides=2, activation="relu"),
                keras.layers.BatchNormalization(),
                keras.layers.Flatten(),
                keras.layers.Dropout(0.25),
                keras.layers.Dense(10),
            ]
        ),
        sys.argv[1],
    )
