package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;

/**
 * The residual net that ecl-isvr calls resnet32: torchvision's ResNet-34 with group normalization,
 * 32 channels to a group, dropout of whole channels (0.1) behind the pool and the first three
 * stages, and dropout 0.5 before the dense layer. With 10 classes and colour images 21,289,802
 * parameters. For images of any size. Immutable, any thread.
 */
@Plugin(
    name = "ecl-resnet32",
    summary = "ecl-isvr's ResNet with group normalization and dropout of channels",
    paper = "He, Zhang, Ren and Sun, CVPR 2016; group normalization: Wu and He, ECCV 2018")
public final class EclResnet32 extends LayeredModel {
  private static final int CHANNELS_OF_A_GROUP = 32;
  private static final ResidualStages STAGES =
      new ResidualStages(
          ResidualStages.Block.BASIC,
          ImmutableList.of(3, 4, 6, 3),
          WeightInit.FAN_OUT_NORMAL,
          EclResnet32::norm);

  private static Layer norm(String name) {
    return new Normalization(name, Norm.GROUP, channels -> channels / CHANNELS_OF_A_GROUP);
  }

  @Override
  protected Layers layers(DataShape data) {
    Layers dropout = Layers.of(new Dropout(0.1f, true));
    return Layers.none(WeightInit.FAN_IN_UNIFORM)
        .and(ResidualStages.stem(STAGES.start(), STAGES.norm()))
        .and(dropout)
        .and(STAGES.layers(dropout))
        .mean()
        .dropout(0.5f)
        .dense("dense1", data.classes());
  }
}
