package dev.garrison.results.figures;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.garrison.core.files.UncheckedIo;
import java.awt.Dimension;
import java.awt.Graphics2D;
import java.awt.Rectangle;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.batik.svggen.SVGGraphics2D;
import org.jfree.chart.text.TextUtils;
import org.w3c.dom.Element;

/** Encodes figures as PNG and SVG. */
final class Formats {
  private static final int PIXELS = 2;

  /** The first two fonts have equal widths, and most machines have one of them. */
  private static final String FONTS = "font-family=\"DejaVu Sans, Verdana, sans-serif\"";

  static {
    // Otherwise, SVG files would contain rotated text as outlines
    TextUtils.setUseDrawRotatedStringWorkaround(false);
  }

  private Formats() {}

  /**
   * A PNG file with twice the figure's width and height in pixels. Its background must be opaque.
   */
  static byte[] png(Figure figure) {
    int width = figure.width();
    int height = figure.height();

    BufferedImage image =
        new BufferedImage(PIXELS * width, PIXELS * height, BufferedImage.TYPE_3BYTE_BGR);
    Graphics2D graphics = image.createGraphics();
    graphics.scale(PIXELS, PIXELS);
    figure.chart().draw(graphics, new Rectangle(width, height));
    graphics.dispose();
    return UncheckedIo.get(() -> OpaquePng.encode(image));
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
