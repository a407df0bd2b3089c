package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import dev.garrison.experiments.Initializer;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.TorchRandom;
import dev.garrison.experiments.Weight;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/**
 * Layers with the very weights that PyTorch gives them after {@code manual_seed}. The run's seed
 * plays no part.
 *
 * @param layers those with weights are convolutions and dense layers, each with a bias
 * @param seed PyTorch's
 */
record TorchStart(Layers layers, int seed) implements Layer {
  @Override
  public Optional<List<Integer>> outputShape(List<Integer> input) {
    return layers.outputShape(input);
  }

  @Override
  public List<Weight> weights(List<Integer> input) {
    ImmutableList<Weight> plain = layers.weights(input);
    List<Weight> seeded = new ArrayList<>();
    int channels = input.get(input.size() - 1);
    long drawn = 0;
    for (int k = 0; k < plain.size(); k += 2) {
      Weight kernel = plain.get(k);
      Weight bias = plain.get(k + 1);
      int units = bias.size();
      double limit = 1 / Math.sqrt((double) kernel.size() / units);
      seeded.add(new Weight(kernel.name(), kernel.shape(), uniform(drawn, limit, channels, units)));
      drawn += kernel.size();
      seeded.add(new Weight(bias.name(), bias.shape(), uniform(drawn, limit, 1, units)));
      drawn += units;
      channels = units;
    }
    return seeded;
  }

  /** PyTorch draws in the order [unit, channel, position]; ours is [position, channel, unit]. */
  private Initializer uniform(long drawnBefore, double limit, int channels, int units) {
    return (unused, parameters, from, to) -> {
      TorchRandom random = new TorchRandom(seed);
      for (long k = 0; k < drawnBefore; k++) {
        random.uniform();
      }
      int positions = (to - from) / units / channels;
      for (int unit = 0; unit < units; unit++) {
        for (int channel = 0; channel < channels; channel++) {
          for (int position = 0; position < positions; position++) {
            parameters[from + (position * channels + channel) * units + unit] =
                (float) (limit * (2.0 * random.uniform() - 1));
          }
        }
      }
    };
  }

  @Override
  public Operand<TFloat32> apply(
      Pass pass, Operand<TFloat32> input, List<Integer> shape, long number) {
    return layers.outputs(pass, input, shape, Layers.first(number, 0));
  }
}
