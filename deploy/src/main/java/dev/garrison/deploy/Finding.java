package dev.garrison.deploy;

/**
 * One line of {@code --doctor}.
 *
 * @param fine whether nothing has to be done
 * @param fact what was found
 * @param remedy what to do otherwise; empty if the fact says it
 */
record Finding(boolean fine, String fact, String remedy) {
  static Finding fine(String fact) {
    return new Finding(true, fact, "");
  }

  @Override
  public String toString() {
    return fine
        ? "  ok       " + fact
        : "  PROBLEM  " + fact + (remedy.isEmpty() ? "" : "; " + remedy);
  }
}
