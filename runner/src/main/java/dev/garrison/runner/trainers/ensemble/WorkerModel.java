package dev.garrison.runner.trainers.ensemble;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.experiments.ParameterBuffers;
import dev.garrison.experiments.Replica;
import dev.garrison.results.votes.PackedModels;
import java.util.Arrays;

/** One worker's model. Once it has failed, it is a missing vote for good. One thread at a time. */
final class WorkerModel {
  final float[] parameters;
  private final float[] averages;
  private final double decay;
  private boolean failed;

  WorkerModel(Replica replica) {
    parameters = new float[replica.dimension()];
    averages = replica.initialState();
    decay = replica.stateDecay();
  }

  /** Takes parameters, which running averages may follow. */
  void set(float[] values) {
    System.arraycopy(values, 0, parameters, 0, parameters.length);
    System.arraycopy(values, parameters.length, averages, 0, values.length - parameters.length);
  }

  void descend(float rate, float[] update) {
    if (!failed) {
      Vectors.axpy(-rate, update, parameters);
      if (!Vectors.allFinite(parameters) || !Vectors.allFinite(averages)) {
        fail();
      }
    }
  }

  /** Takes in the statistics of a step's batch, with the same bias correction as a server. */
  void observe(long step, float[] statistics) {
    double share = (1 - decay) / (1 - StrictMath.pow(decay, step + 1.0));
    for (int i = 0; i < averages.length; i++) {
      averages[i] = (float) (averages[i] + share * (statistics[i] - (double) averages[i]));
    }
  }

  void fail() {
    failed = true;
    // As after a resume
    Arrays.fill(parameters, 0);
  }

  boolean hasFailed() {
    return failed;
  }

  void writeTo(ParameterBuffers.Filling packed, int worker) {
    PackedModels.write(packed, worker, failed, parameters, averages);
  }
}
