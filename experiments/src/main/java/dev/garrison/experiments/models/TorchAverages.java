package dev.garrison.experiments.models;

import dev.garrison.core.Arg;

/**
 * The user's choice about running averages, with PyTorch's default. Immutable.
 *
 * @param decay how much of them stays at a step, in [0, 1)
 */
public record TorchAverages(
    @Arg(
            name = "bn-decay",
            value = "0.9",
            min = 0,
            max = 1,
            help = "decay of batch normalization's running averages, below 1")
        double decay) {}
