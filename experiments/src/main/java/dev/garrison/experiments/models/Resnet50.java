package dev.garrison.experiments.models;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.List;

/**
 * ResNet-50 as torchvision has it: bottleneck blocks, [3, 4, 6, 3] of them, the stride in the
 * convolution 3×3. With 1000 classes 25,557,032 parameters. For colour images of at least 32×32.
 *
 * <p>{@code norm:group} normalizes within each example. {@code norm:batch} takes the statistics of
 * the batch at hand, in training and in evaluation alike, so that an answer depends on the other
 * examples of its batch. {@code norm:running} evaluates with running averages, which the server
 * aggregates as robustly as gradients. All have the same parameters. Immutable, any thread.
 */
@Plugin(
    name = "resnet50",
    summary =
        "torchvision's ResNet-50 (bottleneck blocks, v1.5) for colour images of at least 32x32",
    paper = "He, Zhang, Ren and Sun, CVPR 2016; group normalization: Wu and He, ECCV 2018")
public final class Resnet50 extends ResidualNet {

  /**
   * @param norm what takes batch normalization's place
   */
  public Resnet50(@Arg(name = "norm", value = "group", help = NORM_HELP) Norm norm) {
    super(ResidualStages.Block.BOTTLENECK, List.of(3, 4, 6, 3), norm);
  }
}
