package dev.garrison.tools.detox;

import com.google.common.collect.ImmutableMap;
import dev.garrison.tools.translated.Spelling;

/** Who computes what, and what is made of it. */
enum Approach {
  /** Every worker computes a batch of its own; a rule combines them. */
  BASELINE(Mode.NORMAL),
  /** DRACO's repetition code: groups compute the same batch and vote; the mean of the votes. */
  MAJ_VOTE(Mode.NORMAL),
  /** DETOX: groups vote; a robust rule combines the votes. */
  DETOX(Mode.COORD_MEDIAN),
  /** DRACO's cyclic code: every worker sends a combination of several batches' gradients. */
  CYCLIC(Mode.NORMAL);

  static final Spelling<Approach> SPELLING =
      new Spelling<>(
          "approach",
          ImmutableMap.of(
              "baseline",
              BASELINE,
              "maj_vote",
              MAJ_VOTE,
              "draco_lite",
              DETOX,
              "detox",
              DETOX,
              "draco",
              MAJ_VOTE,
              "cyclic",
              CYCLIC));

  private final Mode usual;

  Approach(Mode usual) {
    this.usual = usual;
  }

  /** The mode where none is given. */
  Mode usual() {
    return usual;
  }

  /** Whether the rule is the user's choice; others end in a mean. */
  boolean takesMode() {
    return this == BASELINE || this == DETOX;
  }

  /** Whether groups of workers compute the same batch. */
  boolean hasGroups() {
    return this == MAJ_VOTE || this == DETOX;
  }
}
