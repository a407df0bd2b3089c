package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.experiments.models.ResidualStages.Block;

/**
 * ImageNet's residual nets with a beginning for small images, as DETOX trains them on CIFAR: a
 * convolution 3×3×64 at stride 1 and no pool. With 10 classes cifar-resnet18 has 11,173,962
 * parameters, 34 has 21,282,122, 50 has 23,520,842, 101 has 42,512,970 and 152 has 58,156,618. All
 * weights start uniform on ±1/√fanIn. For images of any size. Immutable, any thread.
 */
@Plugin(
    name = "cifar-resnet",
    aliases = "cifar-resnet{depth}",
    summary = "ResNets with a stem for small images: cifar-resnet18, 34, 50, 101, 152",
    paper = "He, Zhang, Ren and Sun, CVPR 2016; this form: Rajput et al., NeurIPS 2019, DETOX")
public final class CifarResnet extends AveragedModel {
  private static final ImmutableMap<Integer, ResidualStages> STAGES =
      ImmutableMap.of(
          18, stages(Block.BASIC, 2, 2, 2, 2),
          34, stages(Block.BASIC, 3, 4, 6, 3),
          50, stages(Block.BOTTLENECK, 3, 4, 6, 3),
          101, stages(Block.BOTTLENECK, 3, 4, 23, 3),
          152, stages(Block.BOTTLENECK, 3, 8, 36, 3));

  private final ResidualStages stages;

  /**
   * @param depth 18, 34, 50, 101 or 152
   * @param averages how fast they follow
   * @throws IllegalArgumentException for another depth or decay
   */
  public CifarResnet(
      @Arg(name = "depth", value = "18", help = "layers with weights: 18, 34, 50, 101 or 152")
          int depth,
      @ArgGroup TorchAverages averages) {
    super(averages.decay());
    stages = Choice.of("depth", depth, STAGES);
  }

  private static ResidualStages stages(Block block, Integer... blocks) {
    return new ResidualStages(
        block, ImmutableList.copyOf(blocks), WeightInit.FAN_IN_UNIFORM, BatchNormalization::of);
  }

  @Override
  protected Layers layers(DataShape data) {
    return Layers.none(WeightInit.FAN_IN_UNIFORM)
        .and(ResidualStages.conv("conv1", 3, 64, 1, WeightInit.FAN_IN_UNIFORM))
        .and(BatchNormalization.of("norm1"))
        .relu()
        .and(stages.layers(Layers.none()))
        .mean()
        .dense("dense1", data.classes());
  }
}
