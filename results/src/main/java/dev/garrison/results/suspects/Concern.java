package dev.garrison.results.suspects;

/** What may be wrong with a worker, the gravest first. */
public enum Concern {
  OPPOSED_OR_OVERSIZED("opposed or oversized"),
  DEFECTIVE("defective"),
  UNUSUAL("unusual"),
  ABSENT("absent");

  public final String label;

  Concern(String label) {
    this.label = label;
  }

  /** Whether it makes a worker a suspect. Being slow or away does not. */
  public boolean isSuspicious() {
    return this != ABSENT;
  }

  /** Whether an honest worker with unlike data or a bad connection hardly ever causes it. */
  public boolean isFault() {
    return this == OPPOSED_OR_OVERSIZED || this == DEFECTIVE;
  }
}
