package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.experiments.Pass;
import java.util.List;
import java.util.Optional;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/**
 * The residual nets that their authors made for CIFAR-10: a convolution 3×3×16, three stages of
 * basic blocks with 16, 32 and 64 filters, and shortcuts without weights, which drop every other
 * row and column and append channels of zeros. With 10 classes resnet32 has 464,154 parameters and
 * resnet110 1,727,962. For images of any size. Immutable, any thread.
 */
@Plugin(
    name = "he-resnet",
    aliases = "resnet{depth}",
    summary = "the small ResNets made for CIFAR-10: resnet20, 32, 44, 56, 110",
    paper = "He, Zhang, Ren and Sun, CVPR 2016, section 4.2")
public final class HeResnet extends AveragedModel {
  private static final ImmutableMap<Integer, Integer> BLOCKS =
      ImmutableMap.of(20, 3, 32, 5, 44, 7, 56, 9, 110, 18);

  private final int blocks;

  /**
   * @param depth 20, 32, 44, 56 or 110
   * @param averages how fast they follow
   * @throws IllegalArgumentException for another depth or decay
   */
  public HeResnet(
      @Arg(name = "depth", value = "32", help = "layers with weights: 20, 32, 44, 56 or 110")
          int depth,
      @ArgGroup TorchAverages averages) {
    super(averages.decay());
    blocks = Choice.of("depth", depth, BLOCKS);
  }

  @Override
  protected Layers layers(DataShape data) {
    Layers layers =
        Layers.of(ResidualStages.conv("conv1", 3, 16, 1, WeightInit.ZERO_BIAS))
            .and(BatchNormalization.of("norm1"))
            .relu();
    for (int stage = 0; stage < 3; stage++) {
      for (int i = 0; i < blocks; i++) {
        String name = "layer" + (stage + 1) + "." + i;
        layers = layers.and(block(name, 16 << stage, stage > 0 && i == 0)).relu();
      }
    }
    return layers.mean().dense("dense1", data.classes());
  }

  private static Layer block(String name, int filters, boolean halves) {
    Layers shortcut =
        halves
            ? Layers.of(new Pool(Pool.Kind.MAXIMUM, Window.of(1, 2, Border.INSIDE)))
                .and(new MoreChannels(filters / 2))
            : Layers.none();
    return new Sum(
        ResidualStages.Block.BASIC.path(
            name, filters, halves ? 2 : 1, WeightInit.ZERO_BIAS, BatchNormalization::of),
        shortcut);
  }

  /**
   * Appends channels of zeros to an image.
   *
   * @param count how many
   */
  private record MoreChannels(int count) implements Layer {
    @Override
    public Optional<List<Integer>> outputShape(List<Integer> input) {
      return input.size() == 3
          ? Optional.of(List.of(input.get(0), input.get(1), input.get(2) + count))
          : Optional.empty();
    }

    @Override
    public Operand<TFloat32> apply(
        Pass pass, Operand<TFloat32> input, List<Integer> shape, long number) {
      Ops tf = pass.tf();
      int[][] zeros = {{0, 0}, {0, 0}, {0, 0}, {0, count}};
      return tf.pad(input, tf.constant(zeros), tf.constant(0f));
    }
  }
}
