package dev.garrison.compare.redteam;

/**
 * Describes the defence that a red team attacks.
 *
 * @param rules the pre-aggregators and the rule, in order
 * @param setting the workers, the experiment and the number of steps
 */
record DefenceText(String rules, String setting) {
  @Override
  public String toString() {
    return rules + ", " + setting;
  }
}
