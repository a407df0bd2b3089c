package dev.garrison.experiments;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import java.util.Optional;
import java.util.SplittableRandom;

/** A batch and parameters that are the same in every process and at every resume. One thread. */
final class Probe {
  private static final Seed SEED = new Seed(0);
  private final Batch batch;
  private final float[] parameters;
  private final int stateSize;

  /** Takes the first examples, or random ones if there are none. */
  Probe(Model model, DataShape data, Optional<Dataset> examples, int batchSize) {
    SplittableRandom random = SEED.derive("probe").random();
    batch = new Batch(data, batchSize);
    if (examples.isPresent()) {
      for (int i = 0; i < batchSize; i++) {
        examples.get().read(i % examples.get().size(), batch, i);
      }
    } else {
      for (int i = 0; i < batch.inputs().length; i++) {
        batch.inputs()[i] = random.nextFloat();
      }
    }
    parameters = Initializers.parameters(model.weights(data), SEED);
    for (int i = 0; i < parameters.length; i++) {
      // A layer of zeros would hide all layers before it
      if (parameters[i] == 0) {
        parameters[i] = random.nextFloat(-0.05f, 0.05f);
      }
    }
    stateSize = model.state(data).stream().mapToInt(Weight::size).sum();
  }

  /**
   * Computes the loss, the gradient and the statistics, in this order.
   *
   * @param withGradient false leaves the gradient empty
   * @param nudge the largest relative change of a parameter, in a fixed direction
   */
  float[][] results(Gradients by, boolean withGradient, float nudge) {
    SplittableRandom random = SEED.derive("nudge").random();
    float[] nudged = parameters.clone();
    for (int i = 0; nudge != 0 && i < nudged.length; i++) {
      nudged[i] *= 1 + nudge * random.nextFloat(-1, 1);
    }
    float[] gradient = new float[withGradient ? nudged.length : 0];
    float[] statistics = new float[stateSize];
    try (Parameters at = Parameters.copyOf(nudged)) {
      return new float[][] {
        {by.gradient(at, batch, SEED, gradient, statistics)}, gradient, statistics
      };
    }
  }

  Batch batch() {
    return batch;
  }

  /** Returns the parameters with a little noise, which breaks the ties among equal weights. */
  float[] parametersNear(Seed seed) {
    SplittableRandom random = seed.random();
    float[] near = parameters.clone();
    for (int i = 0; i < near.length; i++) {
      near[i] *= random.nextFloat(0.9f, 1.1f);
    }
    return near;
  }

  /** A hash of the results' bits. */
  long hash(GradientComputer lane) {
    Hasher hasher = Hashing.murmur3_128().newHasher();
    for (float[] result : results(lane::gradient, true, 0)) {
      for (float value : result) {
        hasher.putInt(Float.floatToIntBits(value));
      }
    }
    return hasher.hash().asLong();
  }
}
