package dev.garrison.runner.recommendation;

/** Who has chosen a run's task and its schedule. */
public enum RunKind {
  /** The user has named the task, and the recommendation may choose the learning rate. */
  FULL_FORM,

  /** The short form has chosen the task, and its learning rate stays as it is. */
  SHORT_FORM,

  /** The short form has chosen the task and the shape of its rate, but the user gave the length. */
  SHORT_FORM_OF_GIVEN_LENGTH
}
