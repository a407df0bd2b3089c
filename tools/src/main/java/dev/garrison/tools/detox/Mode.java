package dev.garrison.tools.detox;

import static com.google.common.collect.ImmutableMap.toImmutableMap;

import dev.garrison.tools.translated.Spelling;
import java.util.Arrays;

/** The rules that {@code --mode} chooses from. */
enum Mode {
  NORMAL("normal", "average"),
  GEOMETRIC_MEDIAN("geometric_median", "geometric-median"),
  COORD_MEDIAN("coord-median", "median"),
  KRUM("krum", "krum"),
  MULTI_KRUM("multi-krum", "multi-krum"),
  BULYAN("bulyan", "bulyan"),
  SIGN_SGD("sign-sgd", "majority-vote"),
  /** The mean of the groups' votes. */
  MAJ_VOTE("maj_vote", "average");

  static final Spelling<Mode> SPELLING =
      new Spelling<>(
          "mode",
          Arrays.stream(values()).collect(toImmutableMap(mode -> mode.label, mode -> mode)));

  private final String label;
  private final String rule;

  Mode(String label, String rule) {
    this.label = label;
    this.rule = rule;
  }

  /** The name of the runner's aggregator. */
  String rule() {
    return rule;
  }
}
