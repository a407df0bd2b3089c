package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;

/**
 * TF-Slim's residual nets of the first kind, which take their strides at the end of a block. With
 * 1000 classes resnet_v1_50 has 25,557,032 parameters, 101 has 44,549,160, 152 has 60,192,808 and
 * 200 has 64,673,832; AggregaThor's resnet_v1_18, also of units with three convolutions, has
 * 15,995,176. Made for images of 224×224; any size fits. Immutable, any thread.
 */
@Plugin(
    name = "resnet_v1",
    aliases = "resnet_v1_{depth}",
    summary = "TF-Slim's ResNets: resnet_v1_50, 101, 152, 200, and AggregaThor's resnet_v1_18",
    paper = "He, Zhang, Ren and Sun, CVPR 2016; this form: TF-Slim")
public final class ResnetV1 extends AveragedModel {
  private static final ImmutableMap<Integer, ImmutableList<Integer>> UNITS =
      ImmutableMap.<Integer, ImmutableList<Integer>>builder()
          .put(18, ImmutableList.of(2, 2, 2, 2))
          .putAll(SlimResnetParts.UNITS)
          .buildOrThrow();

  private final SlimResnetParts parts;
  private final ImmutableList<Integer> counts;

  /**
   * @param parts with the user's choices
   * @throws IllegalArgumentException for another depth or decay of running averages
   */
  public ResnetV1(@ArgGroup SlimResnetParts parts) {
    super(parts.decay());
    this.parts = parts;
    counts = Choice.of("depth", parts.depth(), UNITS);
  }

  @Override
  protected Layers layers(DataShape data) {
    return Layers.none(parts.start())
        .and(rectified().layers("stem", "7x7/2P 64, max 3/2"))
        .and(SlimResnetParts.blocks(counts, this::unit))
        .mean()
        .dense("logits", data.classes());
  }

  private Recipe rectified() {
    return Recipe.normalized(parts.start(), BatchNormalization::of, Layers.none().relu());
  }

  private Layers unit(String name, int filters, int stride, boolean widens) {
    Recipe plain = Recipe.normalized(parts.start(), BatchNormalization::of, Layers.none());
    String out = " " + 4 * filters;
    Layers path =
        rectified()
            .layers(name, "1x1 " + filters + ", 3x3/" + stride + "P " + filters)
            .and(plain.layers(name + ".out", "1x1" + out));
    Layers shortcut =
        widens
            ? plain.layers(name + ".shortcut", "1x1/" + stride + out)
            : SlimResnetParts.subsampled(stride);
    return Layers.of(new Sum(path, shortcut)).relu();
  }
}
