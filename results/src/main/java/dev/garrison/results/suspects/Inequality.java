package dev.garrison.results.suspects;

/**
 * How honest participants of a run can differ by their size. It follows from the operator's
 * settings alone, so that no site's claim changes how its proposals are judged.
 *
 * @param inSpread whether some may have few rows, and so lie far from the rest
 * @param inLength whether more rows, epochs or noise make a proposal longer
 * @param bounded whether the defence keeps each coordinate within the others' values, so that
 *     length adds nothing to influence
 */
public record Inequality(boolean inSpread, boolean inLength, boolean bounded) {}
