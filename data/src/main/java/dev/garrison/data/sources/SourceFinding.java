package dev.garrison.data.sources;

import java.util.Comparator;

/**
 * Says what is known about one source.
 *
 * @param rows its training rows
 * @param strength of the evidence against it, in standard errors
 * @param agreement the correlation of its labels with predictions from other sources
 * @param evidence a clause with the figures
 * @param setApart whether the screening suspects it, whatever the checks say. Such sources share a
 *     worker, and stored runs depend on which they are.
 */
public record SourceFinding(
    String name,
    long rows,
    Diagnosis diagnosis,
    double strength,
    double agreement,
    String evidence,
    boolean setApart) {
  /** Puts the faulty sources first, then those that differ, and each group by its evidence. */
  public static final Comparator<SourceFinding> RANKING =
      Comparator.<SourceFinding, Boolean>comparing(source -> !source.isFaulty())
          .thenComparing(source -> source.diagnosis() != Diagnosis.DIFFERS)
          .thenComparingDouble(source -> -source.strength());

  /** Returns this finding with another diagnosis and its evidence. */
  public SourceFinding revised(Diagnosis other, String reason) {
    return new SourceFinding(name, rows, other, strength, agreement, reason, setApart);
  }

  /** Returns whether the source is a suspect. */
  public boolean isFaulty() {
    return diagnosis.isFault();
  }
}
