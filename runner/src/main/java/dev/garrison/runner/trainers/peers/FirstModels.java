package dev.garrison.runner.trainers.peers;

import dev.garrison.core.Seed;
import dev.garrison.core.Ziggurat;
import dev.garrison.experiments.TorchRandom;
import dev.garrison.experiments.Weight;
import java.util.List;
import java.util.SplittableRandom;

/** The models that nodes start with. */
final class FirstModels {
  private FirstModels() {}

  /** The common parameters plus a node's own normal noise. */
  static float[] around(float[] parameters, double deviation, Seed seed) {
    float[] model = parameters.clone();
    SplittableRandom random = seed.random();
    for (int k = 0; deviation > 0 && k < model.length; k++) {
      model[k] += (float) (deviation * Ziggurat.nextNormal(random));
    }
    return model;
  }

  /** Normal noise around zero, as PyTorch draws it for one weight after the other. */
  static float[] byTorch(List<Weight> weights, double deviation, int seed) {
    float[] model = new float[weights.stream().mapToInt(Weight::size).sum()];
    TorchRandom random = new TorchRandom(seed);
    int at = 0;
    for (Weight weight : weights) {
      for (double value : random.normals(weight.size())) {
        model[at++] = (float) (deviation * value);
      }
    }
    return model;
  }
}
