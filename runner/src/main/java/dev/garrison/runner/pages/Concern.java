package dev.garrison.runner.pages;

/** What may be wrong with a worker, the gravest first. */
enum Concern {
  OPPOSED_OR_OVERSIZED("opposed or oversized", "#c1121f"),
  DEFECTIVE("defective", "#7b2cbf"),
  UNUSUAL("unusual", "#e69f00"),
  ABSENT("absent", "#333333");

  final String label;
  final String colour;

  Concern(String label, String colour) {
    this.label = label;
    this.colour = colour;
  }

  /** Whether an honest worker with unlike data or a bad connection hardly ever causes it. */
  boolean isFault() {
    return this == OPPOSED_OR_OVERSIZED || this == DEFECTIVE;
  }
}
