package dev.garrison.sites.member;

import dev.garrison.experiments.Parameters;

/** The parameters and running averages of a model at some step. The arrays are not copied. */
final class ModelValues {
  private final long step;
  private final float[] parameters;
  private final float[] state;

  ModelValues(long step, float[] parameters, float[] state) {
    this.step = step;
    this.parameters = parameters;
    this.state = state;
  }

  long step() {
    return step;
  }

  float[] parameters() {
    return parameters;
  }

  float[] state() {
    return state;
  }

  /** A copy for TensorFlow, which the caller closes. */
  Parameters tensors() {
    Parameters copy = Parameters.copyOf(parameters);
    return state.length == 0 ? copy : copy.withState(Parameters.copyOf(state));
  }
}
