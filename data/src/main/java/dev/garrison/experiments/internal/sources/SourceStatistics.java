package dev.garrison.experiments.internal.sources;

import dev.garrison.core.internal.Internal;
import java.util.List;

/**
 * Holds all that {@link SourceJudge} needs to know of one source. Its size does not grow with the
 * rows.
 *
 * @param rejectedRows the further rows that were left out for a label of the wrong kind
 * @param magnitudes one for each column of numbers, with a regression's label last
 */
@Internal
public record SourceStatistics(
    String name, long rejectedRows, LabelStatistics labels, List<Magnitude> magnitudes) {}
