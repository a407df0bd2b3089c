package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;

/**
 * TF-Slim's residual nets of the second kind, which normalize and rectify before they convolve.
 * With 1000 classes resnet_v2_50 has 25,568,360 parameters, 101 has 44,577,896, 152 has 60,236,904
 * and 200 has 64,726,120. Made for images of 224×224; any size fits. Immutable, any thread.
 */
@Plugin(
    name = "resnet_v2",
    aliases = "resnet_v2_{depth}",
    summary = "TF-Slim's ResNets with pre-activation: resnet_v2_50, 101, 152, 200",
    paper = "He, Zhang, Ren and Sun, ECCV 2016, Identity Mappings; this form: TF-Slim")
public final class ResnetV2 extends AveragedModel {
  private final SlimResnetParts parts;
  private final ImmutableList<Integer> counts;

  /**
   * @param parts with the user's choices
   * @throws IllegalArgumentException for another depth or decay of running averages
   */
  public ResnetV2(@ArgGroup SlimResnetParts parts) {
    super(parts.decay());
    this.parts = parts;
    counts = Choice.of("depth", parts.depth(), SlimResnetParts.UNITS);
  }

  @Override
  protected Layers layers(DataShape data) {
    return Layers.none(parts.start())
        .and(Recipe.linear(parts.start()).layers("stem", "7x7/2P 64, max 3/2"))
        .and(SlimResnetParts.blocks(counts, this::unit))
        .and(BatchNormalization.of("norm"))
        .relu()
        .mean()
        .dense("logits", data.classes());
  }

  private Layers unit(String name, int filters, int stride, boolean widens) {
    Recipe plain = Recipe.linear(parts.start());
    Layers first = Layers.of(BatchNormalization.of(name + ".norm")).relu();
    String out = " " + 4 * filters;
    Layers path =
        Recipe.normalized(parts.start(), BatchNormalization::of, Layers.none().relu())
            .layers(name, "1x1 " + filters + ", 3x3/" + stride + "P " + filters)
            .and(plain.layers(name + ".out", "1x1" + out));
    return widens
        ? first.and(new Sum(path, plain.layers(name + ".shortcut", "1x1/" + stride + out)))
        : Layers.of(new Sum(first.and(path), SlimResnetParts.subsampled(stride)));
  }
}
