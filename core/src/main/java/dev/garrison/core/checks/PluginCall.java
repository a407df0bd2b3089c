package dev.garrison.core.checks;

/** One call of a plugin that reads rows and produces rows, in a form that can be repeated. */
public abstract class PluginCall {
  final long step;
  final float[][] rows;
  final float[][] out;

  /**
   * Describes the call.
   *
   * @param rows what the plugin may only read
   * @param out what it must write; empty if it returns its result
   */
  protected PluginCall(long step, float[][] rows, float[]... out) {
    this.step = step;
    this.rows = rows;
    this.out = out;
  }

  /**
   * Calls an instance of the plugin on the given arrays, and returns the rows of its result.
   *
   * @param real false for a repetition, which must leave no trace in the run. Of two real calls,
   *     only the later counts
   */
  protected abstract float[][] invoke(
      Object plugin, long step, float[][] rows, float[][] out, boolean real);

  /** Repeats the call with a new output that holds the given value. */
  final float[][] repeat(Object plugin, long atStep, float[][] given, float fill) {
    return invoke(plugin, atStep, given, RowArrays.filledLike(out, fill), false);
  }

  /** Returns whether a plugin might mistake the output for its own previous result. */
  protected boolean probesOutput() {
    return false;
  }

  /** Returns whether a repetition can be compared with the call. */
  protected boolean isRepeatable() {
    return true;
  }

  /** Returns whether the real call ran the defence, which a repetition could disturb. */
  protected boolean searched() {
    return false;
  }
}
