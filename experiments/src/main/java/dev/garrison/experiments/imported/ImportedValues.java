package dev.garrison.experiments.imported;

import dev.garrison.core.UserException;
import dev.garrison.experiments.Graphs;
import dev.garrison.experiments.Initializer;
import dev.garrison.experiments.ReplicaOptions;
import java.util.Map;
import java.util.SplittableRandom;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.exceptions.TFInvalidArgumentException;
import org.tensorflow.exceptions.TFUnimplementedException;
import org.tensorflow.exceptions.TensorFlowException;
import org.tensorflow.op.Ops;

/**
 * First values that a SavedModel computes, from a seed if it takes one. Opens a session of one
 * thread: see {@link ReplicaOptions#sessionConfig}.
 *
 * @param initial gives them
 * @param output its name for them
 */
record ImportedValues(ImportedFunction initial, String output) implements Initializer {
  private static final String SEED = "seed";

  @Override
  public void fill(SplittableRandom random, float[] parameters, int from, int to) {
    try (Graph graph = Graphs.empty()) {
      Ops tf = Ops.create(graph);
      Operand<?> values =
          initial
              .call(
                  tf, initial.takes(SEED) ? Map.of(SEED, tf.constant(random.nextLong())) : Map.of())
              .get(output);
      try (Session session = new Session(graph, ReplicaOptions.defaults().sessionConfig());
          Result result = session.runner().fetch(values).run()) {
        if (result.get(0).size() != to - from) {
          throw new UserException(
              "saved-model: signature initial: output %s: expected %s values, got %s"
                  .formatted(output, to - from, result.get(0).size()));
        }
        result.get(0).asRawTensor().data().asFloats().read(parameters, from, to - from);
      }
    } catch (TensorFlowException | TFInvalidArgumentException | TFUnimplementedException e) {
      throw Failures.of("signature initial cannot be computed", e);
    }
  }
}
