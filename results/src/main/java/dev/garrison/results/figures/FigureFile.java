package dev.garrison.results.figures;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import java.awt.Font;
import java.awt.font.FontRenderContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * Writes figures to disk. In a Java without graphics, this class still loads and reports what is
 * missing.
 */
public final class FigureFile {
  private static final String PNG = ".png";
  private static final String SVG = ".svg";

  private FigureFile() {}

  /**
   * Writes a figure; creates its folder if necessary.
   *
   * @param name ends in {@code .png}, {@code .svg}, or neither for both
   * @param figure called only if this Java can draw
   * @return the files
   * @throws UserException if this Java cannot draw
   */
  public static ImmutableList<Path> write(Path name, Supplier<Figure> figure) throws IOException {
    String text = name.toString();
    ImmutableList<Path> files =
        text.endsWith(PNG) || text.endsWith(SVG)
            ? ImmutableList.of(name)
            : ImmutableList.of(Path.of(text + PNG), Path.of(text + SVG));
    checkFonts(files.get(0));
    Figure drawn = figure.get();
    for (Path file : files) {
      Durable.write(file, file.toString().endsWith(SVG) ? Formats.svg(drawn) : Formats.png(drawn));
    }
    return files;
  }

  /** Throws a UserException that names the file, if this Java cannot draw. */
  public static void checkFonts(Path file) {
    if (System.getProperty("java.awt.headless") == null) {
      System.setProperty("java.awt.headless", "true");
    }
    try {
      new Font(Font.SANS_SERIF, Font.PLAIN, 12)
          .getStringBounds("x", new FontRenderContext(null, true, true));
    } catch (LinkageError | InternalError | RuntimeException e) {
      // A Java without fonts or without its graphics libraries fails in all these ways
      throw new UserException(
          file + ": this Java cannot draw; it may lack fonts or its desktop part: " + Reason.of(e),
          e);
    }
  }

  /**
   * A figure as SVG, without a file.
   *
   * @throws UserException if this Java cannot draw
   */
  public static byte[] svg(String name, Supplier<Figure> figure) {
    checkFonts(Path.of(name));
    return Formats.svg(figure.get());
  }
}
