package dev.garrison.results.figures;

import java.awt.FontMetrics;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.Arrays;
import java.util.List;
import org.jfree.chart.axis.NumberTick;
import org.jfree.chart.axis.SymbolAxis;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.TextAnchor;
import org.jfree.data.Range;

/**
 * Labels the rows or columns of a table with names. Rotates long names above columns to be read
 * from below.
 */
final class NameAxis extends SymbolAxis {
  private static final long serialVersionUID = 1;

  /** Pixels between neighbouring names that are level. */
  private static final int GAP = 4;

  NameAxis(List<String> names) {
    super(null, names.toArray(String[]::new));
    setRange(new Range(-0.5, names.size() - 0.5));
    Panel.style(this);
    setGridBandsVisible(false);
    setAxisLineVisible(false);
    setTickMarksVisible(false);
  }

  /** Turns the names upright, unless each fits above a column of this many pixels. */
  void fit(Graphics2D g, double column) {
    FontMetrics font = g.getFontMetrics(getTickLabelFont());
    setVerticalTickLabels(
        Arrays.stream(getSymbols()).anyMatch(name -> font.stringWidth(name) + GAP > column));
  }

  @Override
  @SuppressWarnings({"rawtypes", "unchecked"})
  protected List refreshTicksHorizontal(Graphics2D g, Rectangle2D area, RectangleEdge edge) {
    List<NumberTick> ticks = super.refreshTicksHorizontal(g, area, edge);
    return isVerticalTickLabels()
        ? ticks.stream()
            .map(tick ->
                new NumberTick(
                    tick.getNumber(),
                    tick.getText(),
                    TextAnchor.CENTER_LEFT,
                    TextAnchor.CENTER_LEFT,
                    -Math.PI / 2))
            .toList()
        : ticks;
  }
}
