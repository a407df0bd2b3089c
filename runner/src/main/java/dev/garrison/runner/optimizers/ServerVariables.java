package dev.garrison.runner.optimizers;

import dev.garrison.aggregators.space.Row;
import dev.garrison.experiments.Parameters;
import java.util.Map;

/**
 * Where a {@link ServerGraph} keeps its vectors. That class checks the arguments. Not thread-safe.
 */
interface ServerVariables extends AutoCloseable {
  /** Sets the parameters; the caller still closes its own reference. */
  void setParameters(Parameters values);

  /** Sets a slot; the caller still closes its own reference. */
  void setSlot(String name, Parameters values);

  /** Gives all slots their start values. */
  void resetSlots();

  /** Makes one step, and returns the new parameters, which the caller owns. */
  Parameters apply(Row aggregated, float rate, Map<String, Float> scalars);

  Parameters current();

  Snapshot snapshot();

  @Override
  void close();
}
