package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Arg;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;

/**
 * MobileNetV2: blocks that widen, convolve each channel by itself, and narrow again. With 1000
 * classes mobilenet_v2 has 3,504,872 parameters, mobilenet_v2_140 6,108,776, _050 1,968,680 and
 * _035 1,677,128. Made for images of 224×224; any size fits. Immutable, any thread.
 */
@Plugin(
    name = "mobilenet_v2",
    aliases = "mobilenet_v2_{width}",
    summary = "MobileNetV2; of other widths: mobilenet_v2_140, _050, _035",
    paper = "Sandler et al., CVPR 2018, MobileNetV2; this form: TF-Slim")
public final class MobilenetV2 extends AveragedModel {
  private static final ImmutableMap<Integer, Double> WIDTHS =
      ImmutableMap.of(140, 1.4, 100, 1.0, 50, 0.5, 35, 0.35);

  /**
   * Blocks one after the other.
   *
   * @param widening how many times the channels become more inside
   * @param channels behind each, at full width
   * @param count how many
   * @param stride of the first
   */
  private record Blocks(int widening, int channels, int count, int stride) {}

  private static final ImmutableList<Blocks> BLOCKS =
      ImmutableList.of(
          new Blocks(1, 16, 1, 1),
          new Blocks(6, 24, 2, 2),
          new Blocks(6, 32, 3, 2),
          new Blocks(6, 64, 4, 2),
          new Blocks(6, 96, 3, 1),
          new Blocks(6, 160, 3, 2),
          new Blocks(6, 320, 1, 1));

  private static final int MULTIPLE = 8;
  private static final int LAST = 1280;

  private final double width;
  private final double keep;
  private final WeightInit start;

  /**
   * @param width 140, 100, 50 or 35
   * @param keep of dropout, in (0, 1]
   * @param weightDecay at least 0
   * @param decay of running averages, in [0, 1)
   * @throws IllegalArgumentException for another width or decay of running averages
   */
  public MobilenetV2(
      @Arg(name = "width", value = "100", help = "percent of all channels: 140, 100, 50 or 35")
          int width,
      @Arg(
              name = "keep",
              value = "0.8",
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
              value = "0.997",
              min = 0,
              max = 1,
              help = "decay of batch normalization's running averages, below 1")
          double decay) {
    super(decay);
    this.width = Choice.of("width", width, WIDTHS);
    this.keep = keep;
    start = WeightInit.normal(0.09).decayedBy(weightDecay);
  }

  @Override
  protected Layers layers(DataShape data) {
    int channels = scaled(32);
    Layers layers = Layers.none(start).and(rectified().layers("stem", "3x3/2 " + channels));
    for (int i = 0; i < BLOCKS.size(); i++) {
      Blocks blocks = BLOCKS.get(i);
      for (int j = 0; j < blocks.count(); j++) {
        String name = "block" + (i + 1) + "." + (j + 1);
        int stride = j == 0 ? blocks.stride() : 1;
        int next = scaled(blocks.channels());
        layers = layers.and(block(name, blocks.widening(), channels, next, stride));
        channels = next;
      }
    }
    return layers
        .and(rectified().layers("last", "1x1 " + Math.max(LAST, scaled(LAST))))
        .mean()
        .keep(keep)
        .dense("logits", data.classes());
  }

  private Layers block(String name, int widening, int channels, int next, int stride) {
    String wider = widening == 1 ? "" : "1x1 " + widening * channels + ", ";
    Layers path =
        rectified()
            .layers(name, wider + "dw 3/" + stride)
            .and(recipe(Layers.none()).layers(name + ".out", "1x1 " + next));
    return stride == 1 && channels == next ? Layers.of(new Sum(path, Layers.none())) : path;
  }

  private Recipe rectified() {
    return recipe(Layers.of(Activation.RELU6));
  }

  private Recipe recipe(Layers rectifier) {
    return Recipe.normalized(start, name -> new BatchNormalization(name, true, 0.001f), rectifier);
  }

  /** The nearest multiple of eight, or the next one if that were less than nine tenths. */
  private int scaled(int channels) {
    double wanted = width * channels;
    int rounded = Math.max(MULTIPLE, (int) (wanted + MULTIPLE / 2) / MULTIPLE * MULTIPLE);
    return rounded < 0.9 * wanted ? rounded + MULTIPLE : rounded;
  }
}
