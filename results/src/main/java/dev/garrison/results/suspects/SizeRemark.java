package dev.garrison.results.suspects;

/**
 * What is said of a participant that stands out only as its size may explain. It is no finding.
 *
 * @param scale the length of its first proposals, as a multiple of the median worker's
 * @param influence its mean influence
 * @param suppressed whether it hardly moves the aggregate
 */
record SizeRemark(double scale, double influence, boolean suppressed) {
  /** From this scale on, length is why a rule leaves a proposal out. */
  static final double LONG = 2;

  static final String CAUSES =
      "Unequal rows, epochs, batch sizes or privacy noise can cause that, and so can a careful attack.";

  /** UnequalSitesTest measures these. */
  static final String REMEDIES =
      "To give a large site more influence, leave --aggregator out for the recommended defence, or have all sites make the same number of local steps; see docs/reference/scores.md.";

  /** The rest of a sentence that begins with the participant's name. */
  String text() {
    String length =
        "proposals %s times as long as the median worker's".formatted(Finding.number(scale));
    String facts =
        suppressed
            ? "has only %s%% of an average influence".formatted(Math.round(100 * influence))
                + (scale >= LONG ? ", with " + length : "")
            : "sends " + length + ", which the defence limits";
    return facts + ".";
  }
}
