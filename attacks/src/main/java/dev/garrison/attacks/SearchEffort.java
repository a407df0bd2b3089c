package dev.garrison.attacks;

import dev.garrison.core.Arg;

/**
 * How much work an attack spends on its search against the defence. Immutable.
 *
 * @param evaluations at least 1
 * @param columns the size of the sample on which a {@link dev.garrison.aggregators.CoordinateWise}
 *     rule is tried; 0 for all columns
 */
public record SearchEffort(
    @Arg(
            name = "evaluations",
            value = "20",
            min = 1,
            help = "how many proposals a search tries at each step")
        int evaluations,
    @Arg(
            name = "columns",
            value = "4096",
            earlier = "0",
            min = 0,
            help =
                "tries a coordinate-wise rule on up to so many columns, if d is over 8 times that; 0 for all")
        int columns) {}
