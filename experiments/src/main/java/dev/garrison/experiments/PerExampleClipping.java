package dev.garrison.experiments;

import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.tensorflow.exceptions.TensorFlowException;

/**
 * Calls the model once per example, and clips outside it in double precision. So even a model that
 * would mix the examples of a batch cannot give one of them more than its share.
 */
final class PerExampleClipping implements ClippedSum {
  private static final Logger LOG = LogManager.getLogger(PerExampleClipping.class);
  private static final float[] NONE = {};

  private final Gradients gradients;
  private final boolean local;
  private final Batch example;
  private final float[] gradient;
  private final AtomicBoolean warned;

  /**
   * Takes over gradients of one example.
   *
   * @param local whether they are computed in this process, so that a failure is the model's
   * @param warned whether a failure has been reported; shared by a replica's lanes
   */
  PerExampleClipping(
      Gradients gradients, boolean local, DataShape data, int dimension, AtomicBoolean warned) {
    this.gradients = gradients;
    this.local = local;
    this.example = new Batch(data, 1);
    this.gradient = new float[dimension];
    this.warned = warned;
  }

  @Override
  public double add(Request request, int from, int to) {
    Batch batch = request.batch();
    int features = example.inputs().length;
    int targets = example.targets().length;
    double losses = 0;
    for (int i = from; i < to; i++) {
      System.arraycopy(batch.inputs(), i * features, example.inputs(), 0, features);
      System.arraycopy(batch.targets(), i * targets, example.targets(), 0, targets);
      try {
        float loss =
            gradients.gradient(
                request.parameters(), example, request.seed().derive("example", i), gradient, NONE);
        losses += Float.isFinite(loss) ? loss : 0;
        addGradient(request.clip(), request.weight(i), request.sum());
      } catch (RuntimeException e) {
        // A server's model could fail on purpose for one row, and a missing answer would reveal it
        if (!local || !isTensorFlows(e)) {
          throw e;
        }
        if (!warned.getAndSet(true)) {
          LOG.warn(
              "the model failed on an example, and such examples count as zero: {}",
              String.valueOf(e.getMessage()).replaceAll("\\p{Cc}+", " "));
        }
      }
    }
    return losses;
  }

  /** Its exceptions have no common class of their own. */
  static boolean isTensorFlows(RuntimeException e) {
    return e.getClass().getPackageName().equals(TensorFlowException.class.getPackageName());
  }

  private void addGradient(double clip, double weight, double[] sum) {
    double squares = 0;
    for (float value : gradient) {
      squares += (double) value * value;
    }
    if (Double.isFinite(squares)) {
      double scale = clip / Math.max(clip, Math.sqrt(squares));
      for (int k = 0; k < gradient.length; k++) {
        sum[k] += weight * (scale * gradient[k]);
      }
    }
  }

  @Override
  public void close() {
    gradients.close();
  }
}
