package dev.garrison.experiments.internal.tables;

import java.util.Locale;

/** What becomes of a column. Each constant is named after the argument that sets it. */
public enum Kind {
  NUMBER,
  DATE,
  CATEGORY,
  DROP;

  String argument() {
    return name().toLowerCase(Locale.ROOT);
  }
}
