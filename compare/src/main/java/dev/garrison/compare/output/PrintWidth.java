package dev.garrison.compare.output;

import com.google.common.collect.ImmutableMap;
import com.google.common.io.MoreFiles;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.files.Durable;
import dev.garrison.results.figures.Figure;
import dev.garrison.results.figures.FigureFile;
import dev.garrison.results.figures.PrintLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The width of a figure on paper.
 *
 * @param points in PDF's points, of which an inch has 72
 */
public record PrintWidth(double points) {
  /** The option {@code --width}. */
  public static final Option<PrintWidth> OPTION =
      new OptionSet()
          .parsed(
              "width",
              "LENGTH",
              PrintWidth::parse,
              "a figure for a paper: a PDF this wide, like 8.5cm, 3.3in or 240pt, without title and caption");

  private static final double INCH = 72;
  private static final double CENTIMETRE = INCH / 2.54;
  private static final double TEX_POINT = INCH / 72.27;
  private static final ImmutableMap<String, Double> UNITS =
      ImmutableMap.of("in", INCH, "cm", CENTIMETRE, "mm", CENTIMETRE / 10, "pt", TEX_POINT);
  private static final Pattern LENGTH = Pattern.compile("(\\d+(?:\\.\\d+)?)(in|cm|mm|pt)");

  /** The numbers on an axis are 12 pixels high, which makes 7 points. */
  private static final double POINTS_PER_PIXEL = 7.0 / 12;

  private static PrintWidth parse(String text) {
    Matcher length = LENGTH.matcher(text);
    double points =
        length.matches() ? Double.parseDouble(length.group(1)) * UNITS.get(length.group(2)) : 0;
    if (points < 4 * CENTIMETRE || points > 50 * CENTIMETRE) {
      throw OPTION.expected("a length from 4cm to 50cm, in cm, mm, in or pt", text);
    }
    return new PrintWidth(points);
  }

  /**
   * Writes a figure at this width, and prints the text that it lost, for the paper's own caption.
   *
   * @param name ends in {@code .png}, {@code .svg} or {@code .pdf}, or in none for all three
   * @return the files
   * @throws UserException if this Java cannot draw
   */
  public List<Path> write(Path name, Supplier<Figure> figure) throws IOException {
    FigureFile.checkFonts(name);
    int pixels = (int) Math.round(points / POINTS_PER_PIXEL);
    PrintLayout layout = PrintLayout.of(figure.get(), pixels);
    Figure printed = layout.figure();
    if (printed.width() > pixels) {
      System.err.printf(
          "warn: --width: the figure fits only with its text shrunk to %d%%; draw less of it, or take a greater width%n",
          100 * pixels / printed.width());
    }
    String ending = MoreFiles.getFileExtension(name);
    List<Path> files = new ArrayList<>();
    if (!ending.equals("pdf")) {
      files.addAll(FigureFile.write(name, () -> printed));
    }
    if (!ending.equals("png") && !ending.equals("svg")) {
      Path pdf = ending.equals("pdf") ? name : Path.of(name + ".pdf");
      Durable.write(pdf, Chart.pdf(printed, (float) (points / printed.width())));
      files.add(pdf);
    }
    if (!layout.caption().isEmpty()) {
      System.err.println("caption: " + layout.caption());
    }
    return files;
  }
}
