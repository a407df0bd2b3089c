package dev.garrison.experiments.models;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.List;

/**
 * ResNet-18 as torchvision has it: blocks of two convolutions 3×3, [2, 2, 2, 2] of them. With 1000
 * classes 11,689,512 parameters. For colour images of at least 32×32.
 *
 * <p>{@code norm:group} normalizes within each example. {@code norm:batch} takes the statistics of
 * the batch at hand, in training and in evaluation alike, so that an answer depends on the other
 * examples of its batch. {@code norm:running} evaluates with running averages, which the server
 * aggregates as robustly as gradients. All have the same parameters. Immutable, any thread.
 */
@Plugin(
    name = "resnet18",
    summary = "torchvision's ResNet-18 (basic blocks) for colour images of at least 32x32",
    paper = "He, Zhang, Ren and Sun, CVPR 2016; group normalization: Wu and He, ECCV 2018")
public final class Resnet18 extends ResidualNet {

  /**
   * @param norm what takes batch normalization's place
   */
  public Resnet18(@Arg(name = "norm", value = "group", help = NORM_HELP) Norm norm) {
    super(ResidualStages.Block.BASIC, List.of(2, 2, 2, 2), norm);
  }
}
