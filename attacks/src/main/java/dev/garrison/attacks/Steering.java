package dev.garrison.attacks;

import dev.garrison.core.Arg;

/**
 * The arguments of an attack that steers the model with a {@link GoalSearch}. A plugin's
 * constructor takes them as an {@link dev.garrison.core.ArgGroup}. Immutable.
 *
 * @param evaluations the most runs of the defence in one search; at least 1
 * @param distinct whether the attackers send rows that differ, if that does more harm
 */
public record Steering(
    @Arg(
            name = "evaluations",
            value = "20",
            min = 1,
            help = "how many proposals a search tries at each step")
        int evaluations,
    @Arg(name = "distinct", value = "true", earlier = "false", help = SeparationSearch.HELP)
        boolean distinct) {}
