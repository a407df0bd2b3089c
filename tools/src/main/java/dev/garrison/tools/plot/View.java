package dev.garrison.tools.plot;

import dev.garrison.compare.output.PrintWidth;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.results.figures.Figure;
import dev.garrison.results.figures.FigureFile;
import java.awt.Dimension;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jfree.data.Range;

/**
 * Display options that apply to any figure.
 *
 * @param size width and height in pixels; empty for the figure's default
 * @param x range of steps or epochs to show; empty for all
 * @param logarithmic whether loss axes are always logarithmic
 * @param width that on paper; empty for a figure with a title and a caption
 */
record View(
    Optional<Dimension> size, Optional<Range> x, boolean logarithmic, Optional<PrintWidth> width) {
  private static final Pattern SIZE = Pattern.compile("([1-9]\\d{0,3})x([1-9]\\d{0,3})");
  private static final Pattern LIMITS = Pattern.compile("(\\d{1,9}),(\\d{1,9})");

  static View read(Arguments arguments) {
    if (PrintWidth.OPTION.isGiven(arguments) && PlotOptions.SIZE.isGiven(arguments)) {
      throw PlotOptions.SIZE.refusal("does not go with --width; leave one of the two out");
    }
    return new View(
        PlotOptions.SIZE.find(arguments),
        PlotOptions.XLIM.find(arguments),
        PlotOptions.LOG.isGiven(arguments),
        PrintWidth.OPTION.find(arguments));
  }

  static Dimension size(String text) {
    Matcher size = SIZE.matcher(text);
    if (!size.matches()) {
      throw new UserException(
          "--size: expected width and height in pixels, like 800x600, got \"%s\"".formatted(text));
    }
    return new Dimension(Integer.parseInt(size.group(1)), Integer.parseInt(size.group(2)));
  }

  static Range limits(String text) {
    Matcher limits = LIMITS.matcher(text);
    if (!limits.matches() || Long.parseLong(limits.group(1)) >= Long.parseLong(limits.group(2))) {
      throw new UserException(
          "--xlim: expected first and last step or epoch, like 0,50, got \"%s\"".formatted(text));
    }
    return new Range(Long.parseLong(limits.group(1)), Long.parseLong(limits.group(2)));
  }

  /** Writes the figure in the requested size, and returns its files. */
  List<Path> write(Path out, Supplier<Figure> figure) throws IOException {
    return width.isPresent()
        ? width.get().write(out, figure)
        : FigureFile.write(out, () -> sized(figure.get()));
  }

  private Figure sized(Figure figure) {
    return size.map(figure::resized).orElse(figure);
  }
}
