package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import java.util.List;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/**
 * The nets of He, Zhang, Ren and Sun 2016 for ImageNet, as torchvision has them: a convolution
 * 7×7×64 at stride 2 and a max-pool 3×3 at stride 2; four stages of residual blocks, with 64, 128,
 * 256 and 512 filters, the first block of each but the first at stride 2; the mean over positions;
 * dense to the classes. A shortcut that changes the shape is a convolution 1×1. Every convolution
 * is followed by a normalization.
 *
 * <p>Convolutions start normal with variance 2 / fanOut, the dense layer uniform on ±1/√fanIn.
 * Immutable, any thread.
 */
abstract class ResidualNet implements Model {
  private static final int SMALLEST = 32;
  private static final int CHANNELS = 3;

  private final ResidualStages stages;
  private final Norm norm;

  /**
   * @param block the kind of all blocks
   * @param blocks how many each of the four stages has
   */
  ResidualNet(ResidualStages.Block block, List<Integer> blocks, Norm norm) {
    this.norm = norm;
    stages =
        new ResidualStages(
            block,
            ImmutableList.copyOf(blocks),
            WeightInit.FAN_OUT_NORMAL,
            name -> Normalization.of(name, norm));
  }

  /** Whether these are colour images with classes, of at least 32×32. */
  @Override
  public final boolean fits(DataShape data) {
    List<Integer> input = data.input();
    return data.isClassification()
        && input.size() == 3
        && input.get(0) >= SMALLEST
        && input.get(1) >= SMALLEST
        && input.get(2) == CHANNELS;
  }

  @Override
  public final ImmutableList<Weight> weights(DataShape data) {
    return layers(data).weights(data);
  }

  @Override
  public final ImmutableList<Weight> state(DataShape data) {
    return layers(data).state(data);
  }

  @Override
  public final Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
    return layers(data).outputs(pass, data, inputs);
  }

  private Layers layers(DataShape data) {
    return Layers.none(WeightInit.FAN_IN_UNIFORM)
        .and(ResidualStages.conv("conv1", 7, 64, 2, WeightInit.FAN_OUT_NORMAL))
        .and(Normalization.of("norm1", norm))
        .relu()
        .and(new Pool(Pool.Kind.MAXIMUM, Window.of(3, 2, Border.AROUND)))
        .and(stages.layers(Layers.none()))
        .mean()
        .dense("dense1", data.classes());
  }
}
