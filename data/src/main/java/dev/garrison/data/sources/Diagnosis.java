package dev.garrison.data.sources;

import com.google.common.base.CaseFormat;

/**
 * Says what the evidence suggests about a source. Of several faults, the first explains the others.
 */
public enum Diagnosis {
  OTHER_UNIT("another unit"),
  OTHER_LABELS("other labels"),
  CONSTANT_LABELS("constant labels"),
  SWAPPED_LABELS("swapped labels"),
  RANDOM_LABELS("random labels"),
  DIFFERS("differs"),
  CONSISTENT("consistent"),
  TOO_SMALL("too small to judge"),
  NOT_JUDGED("not judged");

  private final String label;

  Diagnosis(String label) {
    this.label = label;
  }

  /** Returns the diagnosis with this {@link #key}. */
  public static Diagnosis ofKey(String key) {
    return valueOf(CaseFormat.LOWER_HYPHEN.to(CaseFormat.UPPER_UNDERSCORE, key));
  }

  /** Returns the words for people. */
  public String label() {
    return label;
  }

  /** Returns the name in files. */
  public String key() {
    return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.LOWER_HYPHEN, name());
  }

  /** Returns whether an honest source with unlike cases hardly ever causes it. */
  public boolean isFault() {
    return compareTo(DIFFERS) < 0;
  }
}
