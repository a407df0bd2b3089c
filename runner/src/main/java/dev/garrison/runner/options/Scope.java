package dev.garrison.runner.options;

/** What an option decides. Programs around the runner copy, compare or refuse options by this. */
public enum Scope {
  /** The run's numbers. A value other than the default enters the run's identity by itself. */
  RESULT,
  /** The run's numbers. The identity holds what it resolves to, like ids for a number. */
  RESOLVED,
  /** How long the run is. */
  LENGTH,
  /** When the model is evaluated. */
  EVALUATION,
  /** Which proposals come in time. */
  DEADLINE,
  /** Which proposals are kept. */
  RECORDING,
  /** How often checkpoints and summaries are written. */
  SAVING,
  /** Where this run's files go. A repetition does not copy it. */
  FILES,
  /** How the run is spread over processes. */
  PLACEMENT,
  /** How this process was started. A repetition does not copy it. */
  LAUNCH,
  /** How the process works, with no effect on results. */
  PROCESS,
  /** What the program does. It is not part of a run. */
  COMMAND
}
