package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Arg;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;

/**
 * MobileNet: pairs of a convolution 3×3 of each channel by itself and one 1×1. With 1000 classes
 * mobilenet_v1 has 4,231,976 parameters, mobilenet_v1_075 2,585,560, _050 1,331,592 and _025
 * 470,072. Made for images of 224×224; any size fits. Immutable, any thread.
 */
@Plugin(
    name = "mobilenet_v1",
    aliases = "mobilenet_v1_{width}",
    summary = "MobileNet; narrower: mobilenet_v1_075, _050, _025",
    paper = "Howard et al. 2017, MobileNets; this form: TF-Slim")
public final class MobilenetV1 extends AveragedModel {
  private static final ImmutableMap<Integer, Double> WIDTHS =
      ImmutableMap.of(100, 1.0, 75, 0.75, 50, 0.5, 25, 0.25);

  /** Channels behind each pair. Where they become more, but at the first, the image is halved. */
  private static final ImmutableList<Integer> CHANNELS =
      ImmutableList.of(64, 128, 128, 256, 256, 512, 512, 512, 512, 512, 512, 1024, 1024);

  private static final int LEAST = 8;

  private final double width;
  private final double keep;
  private final double weightDecay;

  /**
   * @param width 100, 75, 50 or 25
   * @param keep of dropout, in (0, 1]
   * @param weightDecay at least 0
   * @param decay of running averages, in [0, 1)
   * @throws IllegalArgumentException for another width or decay of running averages
   */
  public MobilenetV1(
      @Arg(name = "width", value = "100", help = "percent of all channels: 100, 75, 50 or 25")
          int width,
      @Arg(
              name = "keep",
              value = "0.999",
              min = 0.001,
              max = 1,
              help = "share of the values that dropout keeps")
          double keep,
      @Arg(
              name = "weight-decay",
              value = "0.00004",
              min = 0,
              help = "L2 penalty on kernels that join channels, times half their squares")
          double weightDecay,
      @Arg(
              name = "bn-decay",
              value = "0.9997",
              min = 0,
              max = 1,
              help = "decay of batch normalization's running averages, below 1")
          double decay) {
    super(decay);
    this.width = Choice.of("width", width, WIDTHS);
    this.keep = keep;
    this.weightDecay = weightDecay;
  }

  @Override
  protected Layers layers(DataShape data) {
    WeightInit start = WeightInit.normal(0.09).decayedBy(weightDecay);
    Recipe recipe =
        Recipe.normalized(
            start, name -> new BatchNormalization(name, true, 0.001f), Layers.of(Activation.RELU6));
    Layers layers = Layers.none(start).and(recipe.layers("stem", "3x3/2 " + narrowed(32)));
    for (int i = 0; i < CHANNELS.size(); i++) {
      int stride = i > 0 && CHANNELS.get(i) > CHANNELS.get(i - 1) ? 2 : 1;
      String pair = "dw 3/%d, 1x1 %d".formatted(stride, narrowed(CHANNELS.get(i)));
      layers = layers.and(recipe.layers("pair" + (i + 1), pair));
    }
    return layers.mean().keep(keep).dense("logits", data.classes());
  }

  private int narrowed(int channels) {
    return Math.max((int) (width * channels), LEAST);
  }
}
