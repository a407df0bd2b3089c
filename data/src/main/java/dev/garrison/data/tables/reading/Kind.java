package dev.garrison.data.tables.reading;

import java.util.Locale;

/** What becomes of a column. Each constant is named after the argument that sets it. */
public enum Kind {
  NUMBER,
  DATE,
  CATEGORY,
  DROP,
  TEXT;

  /** Returns whether raw values of this kind have a size, and are not just equal or different. */
  public boolean isQuantity() {
    return this == NUMBER || this == DATE;
  }

  public String argument() {
    return name().toLowerCase(Locale.ROOT);
  }
}
