package dev.garrison.tools.detox;

import com.google.common.collect.ImmutableMap;
import dev.garrison.tools.translated.Spelling;

/** Whose examples {@code --batch-size} counts. */
enum BatchOf {
  /** Each worker's, as in the published code. */
  WORKER,
  /** Those of a whole step, without redundant copies. */
  STEP;

  static BatchOf parse(String text) {
    return new Spelling<>("batch-of", ImmutableMap.of("worker", WORKER, "step", STEP)).read(text);
  }
}
