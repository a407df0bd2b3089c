package dev.garrison.results.figures;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.UncheckedIo;
import java.awt.Dimension;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.Paint;
import java.awt.Rectangle;
import java.awt.Transparency;
import java.awt.font.FontRenderContext;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import javax.imageio.ImageIO;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.batik.svggen.SVGGraphics2D;
import org.jfree.chart.text.TextUtils;
import org.w3c.dom.Element;

/**
 * Writes figures to disk. In a Java without graphics, this class still loads and reports what is
 * missing.
 */
public final class FigureFile {
  private static final String PNG = ".png";
  private static final String SVG = ".svg";

  private static final int PIXELS = 2;

  /** The first two fonts have equal widths, and most machines have one of them. */
  private static final String FONTS = "font-family=\"DejaVu Sans, Verdana, sans-serif\"";

  static {
    // Otherwise, SVG files would contain rotated text as outlines
    TextUtils.setUseDrawRotatedStringWorkaround(false);
  }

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
      Durable.write(file, file.toString().endsWith(SVG) ? svg(drawn) : png(drawn));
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
    return svg(figure.get());
  }

  /** A PNG file with twice the figure's width and height in pixels. */
  static byte[] png(Figure figure) {
    int width = figure.width();
    int height = figure.height();
    int type = isOpaque(figure) ? BufferedImage.TYPE_3BYTE_BGR : BufferedImage.TYPE_INT_ARGB;
    BufferedImage image = new BufferedImage(PIXELS * width, PIXELS * height, type);
    Graphics2D graphics = image.createGraphics();
    graphics.scale(PIXELS, PIXELS);
    figure.chart().draw(graphics, new Rectangle(width, height));
    graphics.dispose();
    return UncheckedIo.get(
        () -> isOpaque(figure) ? OpaquePng.encode(image) : translucentPng(image));
  }

  private static byte[] translucentPng(BufferedImage image) throws IOException {
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    // By default, ImageIO would buffer in a temporary file
    try (ImageOutputStream out = new MemoryCacheImageOutputStream(png)) {
      ImageIO.write(image, "png", out);
    }
    return png.toByteArray();
  }

  private static boolean isOpaque(Figure figure) {
    Paint background = figure.chart().getBackgroundPaint();
    return background != null && background.getTransparency() == Transparency.OPAQUE;
  }

  /** An SVG file that contains text as text, not as outlines. */
  static byte[] svg(Figure figure) {
    try {
      SVGGraphics2D graphics =
          new SVGGraphics2D(
              DocumentBuilderFactory.newInstance()
                  .newDocumentBuilder()
                  .getDOMImplementation()
                  .createDocument(SVGGraphics2D.SVG_NAMESPACE_URI, "svg", null));
      graphics.setSVGCanvasSize(new Dimension(figure.width(), figure.height()));
      figure.chart().draw(graphics, new Rectangle(figure.width(), figure.height()));
      Element root = graphics.getRoot();
      // Without it, a browser would crop the figure instead of scaling it
      root.setAttribute("viewBox", "0 0 %d %d".formatted(figure.width(), figure.height()));
      StringWriter svg = new StringWriter();
      graphics.stream(root, svg);
      return svg.toString().replaceAll("font-family=\"[^\"]*\"", FONTS).getBytes(UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (ParserConfigurationException e) {
      throw new IllegalStateException(e);
    }
  }
}
