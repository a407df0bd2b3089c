package dev.garrison.experiments.models;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes layers of a text like the tables in papers: {@code 1x1 64 ; 1x1 48, 5x5 64 ; max 3, 1x1
 * 32}.
 *
 * <ul>
 *   <li>{@code 5x5/2 64} is a convolution of height and width 5 at stride 2 to 64 channels; without
 *       {@code /2} the stride is 1. {@code ~0.01} behind it has its kernel start normal with that
 *       deviation, redrawn beyond two of it.
 *   <li>{@code dw 3/2} is a convolution 3×3 at stride 2 of each channel by itself, whose kernel
 *       does not decay.
 *   <li>{@code max 3/2} and {@code avg 3/2} are pools.
 *   <li>These keep height and width, divided by the stride. With a V behind the window, as in
 *       {@code 5x5V} and {@code max 3/2V}, it stays inside the image; with a P there is half a
 *       window of zeros on each side of the image.
 *   <li>{@code fc 384} is a full connection, {@code lrn} a {@link LocalResponse}.
 *   <li>A comma puts layers one after the other, a semicolon side by side: each part gets the same
 *       input, and their channels are joined. So does the plus in <code>{1x3 384 + 3x1 384}</code>,
 *       which is one layer among others.
 * </ul>
 *
 * <p>Immutable, any thread.
 *
 * @param start of all weights
 * @param biased whether convolutions have biases
 * @param after what follows every convolution and full connection, by its name
 */
record Recipe(WeightInit start, boolean biased, Function<String, Layers> after) {
  private static final Pattern CONVOLUTION =
      Pattern.compile("(\\d+)x(\\d+)(?:/(\\d+))?([VP]?) (\\d+)(?: ~(\\S+))?");
  private static final Pattern DEPTHWISE = Pattern.compile("dw (\\d+)(?:/(\\d+))?");
  private static final Pattern POOL = Pattern.compile("(max|avg) (\\d+)(?:/(\\d+))?([VP]?)");
  private static final Pattern DENSE = Pattern.compile("fc (\\d+)");
  private static final Pattern JOINED = Pattern.compile("\\{(.*)}");

  /** Layers with biases, rectified. */
  static Recipe rectified(WeightInit start) {
    return new Recipe(start, true, name -> Layers.none().relu());
  }

  /** Layers with biases and nothing behind them. */
  static Recipe linear(WeightInit start) {
    return new Recipe(start, true, name -> Layers.none());
  }

  /**
   * Layers without biases, normalized.
   *
   * @param norm makes the normalization of a name
   * @param rectifier comes behind the normalization, or nothing
   */
  static Recipe normalized(WeightInit start, Function<String, Layer> norm, Layers rectifier) {
    return new Recipe(start, false, name -> Layers.of(norm.apply(name + ".norm")).and(rectifier));
  }

  /**
   * The layers of a text.
   *
   * @param name begins the names of all
   * @throws IllegalArgumentException if it is not of the form above
   */
  Layers layers(String name, String text) {
    List<String> paths = Splitter.on(" ; ").splitToList(text);
    return paths.size() == 1 ? chain(name, text) : Layers.of(branches(name, paths));
  }

  private Layer branches(String name, List<String> paths) {
    ImmutableList.Builder<Layers> all = ImmutableList.builder();
    for (int i = 0; i < paths.size(); i++) {
      all.add(chain(name + "." + (i + 1), paths.get(i)));
    }
    return new Branches(all.build());
  }

  private Layers chain(String name, String text) {
    Layers layers = Layers.none();
    int number = 1;
    for (String layer : Splitter.on(", ").split(text)) {
      layers = layers.and(layer(name + "." + number, layer));
      number++;
    }
    return layers;
  }

  private Layers layer(String name, String text) {
    Matcher convolution = CONVOLUTION.matcher(text);
    if (convolution.matches()) {
      return convolution(name, convolution);
    }
    Matcher pool = POOL.matcher(text);
    if (pool.matches()) {
      Pool.Kind kind = pool.group(1).equals("max") ? Pool.Kind.MAXIMUM : Pool.Kind.MEAN;
      int side = Integer.parseInt(pool.group(2));
      return Layers.of(
          new Pool(kind, Window.of(side, stride(pool.group(3)), border(pool.group(4)))));
    }
    Matcher depthwise = DEPTHWISE.matcher(text);
    if (depthwise.matches()) {
      int side = Integer.parseInt(depthwise.group(1));
      Window window = Window.of(side, stride(depthwise.group(2)), Border.SAME);
      return Layers.of(new Depthwise(name, window, 1, start.decayedBy(0))).and(after.apply(name));
    }
    Matcher dense = DENSE.matcher(text);
    if (dense.matches()) {
      int units = Integer.parseInt(dense.group(1));
      return Layers.of(new Dense(name, units, true, start, false)).and(after.apply(name));
    }
    Matcher joined = JOINED.matcher(text);
    if (joined.matches()) {
      return Layers.of(branches(name, Splitter.on(" + ").splitToList(joined.group(1))));
    }
    if (text.equals("lrn")) {
      return Layers.of(new LocalResponse());
    }
    throw new IllegalArgumentException("no layer: \"" + text + "\"");
  }

  private Layers convolution(String name, Matcher text) {
    Window window =
        new Window(
            Integer.parseInt(text.group(1)),
            Integer.parseInt(text.group(2)),
            stride(text.group(3)),
            border(text.group(4)));
    WeightInit own =
        text.group(6) == null
            ? start
            : start.withKernelsOf(WeightInit.normal(Double.parseDouble(text.group(6))));
    int filters = Integer.parseInt(text.group(5));
    return Layers.of(new Convolution(name, window, filters, own, biased)).and(after.apply(name));
  }

  private static int stride(String text) {
    return text == null ? 1 : Integer.parseInt(text);
  }

  private static Border border(String text) {
    return switch (text) {
      case "V" -> Border.INSIDE;
      case "P" -> Border.AROUND;
      default -> Border.SAME;
    };
  }
}
