package dev.garrison.sites.member;

import dev.garrison.experiments.Parameters;

/** The parameters and running averages of a model at some step. The arrays are not copied. */
@SuppressWarnings("ArrayRecordComponent")
record ModelValues(long step, float[] parameters, float[] state) {

  /** A copy for TensorFlow, which the caller closes. */
  Parameters tensors() {
    Parameters copy = Parameters.copyOf(parameters);
    return state.length == 0 ? copy : copy.withState(Parameters.copyOf(state));
  }
}
