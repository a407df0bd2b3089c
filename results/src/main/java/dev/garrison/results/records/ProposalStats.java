package dev.garrison.results.records;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.primitives.Floats;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What one worker sent within one window of steps: a row of {@code proposal-stats.csv}. A value
 * that does not exist is NaN.
 *
 * @param worker its id
 * @param first the first step at which it was measured, from 1
 * @param last the last such step
 * @param measured the number of its proposals that were measured
 * @param nonFinite how many of them had a NaN or an infinity
 * @param compared how many were finite at a step with a finite aggregate
 * @param norm the mean Euclidean norm of the finite ones
 * @param greatestNorm their greatest norm
 * @param medianNorm the greatest median norm of those steps that had three finite proposals or more
 * @param distance the mean distance of the compared ones to the aggregate
 * @param cosine their mean cosine to the aggregate; that of a zero vector is 0
 * @param influence their mean weight in the aggregate, as a multiple of that in the average
 * @param greatestInfluence their greatest such weight
 */
public record ProposalStats(
    int worker,
    long first,
    long last,
    long measured,
    long nonFinite,
    long compared,
    float norm,
    float greatestNorm,
    float medianNorm,
    float distance,
    float cosine,
    float influence,
    float greatestInfluence) {
  static final String HEADER =
      "worker,first_step,last_step,measured,non_finite,compared,norm,greatest_norm,median_norm,distance,cosine,influence,greatest_influence";

  /** The window that its first step lies in. */
  public StepWindow window() {
    return StepWindow.of(first);
  }

  /** These proposals and later ones together. */
  public ProposalStats plus(ProposalStats later) {
    return new ProposalStats(
        worker,
        first,
        later.last,
        measured + later.measured,
        nonFinite + later.nonFinite,
        compared + later.compared,
        mean(norm, measured - nonFinite, later.norm, later.measured - later.nonFinite),
        greater(greatestNorm, later.greatestNorm),
        greater(medianNorm, later.medianNorm),
        mean(distance, compared, later.distance, later.compared),
        mean(cosine, compared, later.cosine, later.compared),
        mean(influence, compared, later.influence, later.compared),
        greater(greatestInfluence, later.greatestInfluence));
  }

  private static float mean(float one, long ofOne, float other, long ofOther) {
    if (Float.isNaN(one) || Float.isNaN(other)) {
      return greater(one, other);
    }
    return (float) (((double) one * ofOne + (double) other * ofOther) / (ofOne + ofOther));
  }

  private static float greater(float one, float other) {
    return Float.isNaN(one) || other > one ? other : one;
  }

  /** Keeps all digits, so that a resumed run continues with the same means. */
  String toLine() {
    return Joiner.on(',')
            .join(
                worker,
                first,
                last,
                measured,
                nonFinite,
                compared,
                norm,
                greatestNorm,
                medianNorm,
                distance,
                cosine,
                influence,
                greatestInfluence)
            .replace("NaN", "")
        + "\n";
  }

  /** Empty for the header, and for a line that a crash of the machine has damaged. */
  static Optional<ProposalStats> parse(String line) {
    List<String> cells = Splitter.on(',').splitToList(line);
    long[] counts =
        cells.stream()
            .limit(6)
            .map(Longs::tryParse)
            .filter(count -> count != null && count >= 0)
            .mapToLong(Long::longValue)
            .toArray();
    float[] values =
        Floats.toArray(
            cells.stream()
                .skip(6)
                .map(cell -> Floats.tryParse(cell.isEmpty() ? "NaN" : cell))
                .filter(Objects::nonNull)
                .toList());
    return counts.length == 6 && values.length == 7
        ? Optional.of(
            new ProposalStats(
                Ints.saturatedCast(counts[0]),
                counts[1],
                counts[2],
                counts[3],
                counts[4],
                counts[5],
                values[0],
                values[1],
                values[2],
                values[3],
                values[4],
                values[5],
                values[6]))
        : Optional.empty();
  }
}
