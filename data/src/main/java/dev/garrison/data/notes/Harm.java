package dev.garrison.data.notes;

/** What a finding about a table can cost its user, from the most harmful to the least. */
public enum Harm {
  /** A person's data may be less protected than the user expects. */
  PRIVACY,
  /** Whole rows are lost or garbled. */
  LOST_ROWS,
  /** The scores may be better than those on new rows. */
  INFLATED_SCORES,
  /** Cells may be read as something that they do not mean. */
  MISREAD,
  /** The reader has handled the finding, so the note is information and not a warning. */
  NONE
}
