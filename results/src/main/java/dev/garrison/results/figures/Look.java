package dev.garrison.results.figures;

import com.google.common.collect.ImmutableList;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.Shape;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Rectangle2D;
import org.jfree.chart.util.ShapeUtils;

/**
 * Fonts, and the style of curves. Curves of one chart differ in colour, dashes and marker, so that
 * they can be distinguished in black-and-white print and by colour-blind people (Okabe and Ito's
 * palette, without its yellow, which is too pale on paper).
 */
public final class Look {
  /** The colour of axes, and of everything else that belongs to no curve. */
  public static final Color GREY = new Color(0x444444);

  static final Color GRID = new Color(0xDDDDDD);

  private static final ImmutableList<Color> COLOURS =
      ImmutableList.of(
          new Color(0x0072B2),
          new Color(0xD55E00),
          new Color(0x009E73),
          new Color(0xCC79A7),
          new Color(0xE69F00),
          new Color(0x56B4E9),
          Color.BLACK);

  private static final ImmutableList<float[]> DASHES =
      ImmutableList.of(
          new float[] {1, 0},
          new float[] {9, 4},
          new float[] {2, 3},
          new float[] {9, 3, 2, 3},
          new float[] {5, 2},
          new float[] {14, 3},
          new float[] {4, 2, 1, 2, 1, 2});

  private static final ImmutableList<Shape> MARKERS =
      ImmutableList.of(
          new Ellipse2D.Double(-3.6, -3.6, 7.2, 7.2),
          new Rectangle2D.Double(-3.2, -3.2, 6.4, 6.4),
          ShapeUtils.createUpTriangle(4),
          ShapeUtils.createDiamond(4.6f),
          ShapeUtils.createDiagonalCross(3.2f, 0.8f),
          ShapeUtils.createRegularCross(4.4f, 1));

  private Look() {}

  static Font font(int size) {
    return new Font(Font.SANS_SERIF, Font.PLAIN, size);
  }

  static Font bold(int size) {
    return new Font(Font.SANS_SERIF, Font.BOLD, size);
  }

  /**
   * The colour of a curve.
   *
   * @param curve from 0
   */
  public static Color colour(int curve) {
    return COLOURS.get(curve % COLOURS.size());
  }

  /** The line of a curve; no two of the first 49 have the same colour and the same dashes. */
  static BasicStroke line(int curve) {
    return dashed(2, DASHES.get((curve + curve / COLOURS.size()) % DASHES.size()));
  }

  static BasicStroke dashed(float width, float... dashes) {
    return new BasicStroke(
        width, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 1, dashes[1] == 0 ? null : dashes, 0);
  }

  static Shape marker(int curve) {
    return MARKERS.get((curve + curve / COLOURS.size()) % MARKERS.size());
  }
}
