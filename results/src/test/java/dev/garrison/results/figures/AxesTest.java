package dev.garrison.results.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.NeedsFonts;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.util.List;
import java.util.stream.Stream;
import org.jfree.chart.axis.AxisState;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.axis.ValueTick;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.data.Range;
import org.jfree.data.xy.YIntervalSeriesCollection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AxesTest {
  private static final double NONE = Double.POSITIVE_INFINITY;

  private static List<YIntervalSeriesCollection> curve(double... values) {
    Means means = new Means();
    for (int i = 0; i < values.length; i++) {
      means.add(i, values[i]);
    }
    YIntervalSeriesCollection curves = new YIntervalSeriesCollection();
    curves.addSeries(means.curve("", NONE));
    return List.of(curves);
  }

  private static ValueAxis loss(boolean logarithmic, double ceiling, double... values) {
    return Axes.loss("Loss", curve(values), Axes.upTo(9), ceiling, logarithmic);
  }

  /** What is written along 300 pixels. */
  private static List<String> ticks(ValueAxis axis, RectangleEdge edge) {
    boolean below = edge.equals(RectangleEdge.BOTTOM);
    ValueAxis other = Axes.counts("", Axes.upTo(1));
    new Panel("", below ? axis : other, below ? other : axis, curve(1).get(0));
    Graphics2D g = new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB).createGraphics();
    Rectangle2D area = new Rectangle2D.Double(0, 0, 300, 300);
    Stream<?> ticks = axis.refreshTicks(g, new AxisState(), area, edge).stream();
    return ticks.map(tick -> ((ValueTick) tick).getText()).filter(text -> !text.isEmpty()).toList();
  }

  @Test
  @NeedsFonts
  void ticksAreRound() {
    assertEquals(
        List.of("0", "20", "40", "60", "80"),
        ticks(Axes.counts("", new Range(0, 87)), RectangleEdge.BOTTOM));
    assertEquals(List.of("0", "1"), ticks(Axes.counts("", new Range(0, 1)), RectangleEdge.BOTTOM));
    assertEquals(
        List.of("0.5", "1", "1.5", "2"),
        ticks(Axes.linear("", new Range(0.3, 2.2), false), RectangleEdge.LEFT));
    assertEquals(
        List.of("10", "20", "50", "100"),
        ticks(Axes.logarithmic("", new Range(10, 100)), RectangleEdge.LEFT));
    assertEquals(
        List.of("1e-6", "0.0001", "0.01", "1", "100", "10000", "1e6"),
        ticks(Axes.logarithmic("", new Range(1e-6, 1e6)), RectangleEdge.LEFT));
  }

  @Test
  void hasRoomAroundTheValuesButNotBeyondWhatCanBe() {
    ValueAxis percent = Axes.percent("", curve(50, 99), Axes.upTo(9));
    assertEquals(new Range(50 - 0.04 * 49, 100), percent.getRange());
    assertEquals(new Range(0, 5.2), loss(false, NONE, 0, 5).getRange());
    assertEquals(new Range(0, 10), loss(false, 10, 0, 5, 1e30).getRange());
    assertEquals(new Range(4.5, 5.5), loss(false, NONE, 5, 5).getRange());
  }

  @Test
  void onlyWhatIsLookedAtCounts() {
    ValueAxis percent = Axes.percent("", curve(0, 90, 95, 20), new Range(1, 2));
    assertEquals(new Range(90 - 0.2, 95.2), percent.getRange());
  }

  @Test
  void lossesOfVeryDifferentSizesAreOnALogarithmicAxis() {
    assertEquals("Loss", loss(false, NONE, 0.04, 3).getLabel());
    assertEquals("Loss, log scale", loss(true, NONE, 0.04, 3).getLabel());
    ValueAxis wide = loss(false, NONE, 0.02, 3);
    assertEquals("Loss, log scale", wide.getLabel());
    Rectangle2D area = new Rectangle2D.Double(0, 0, 100, 100);
    assertEquals(50, wide.valueToJava2D(Math.sqrt(0.06), area, RectangleEdge.LEFT), 1e-9);
  }

  @Test
  void aLossOfZeroIsBelowALogarithmicAxis() {
    ValueAxis axis = loss(true, NONE, 0, 2);
    Rectangle2D area = new Rectangle2D.Double(0, 0, 100, 100);
    assertEquals(2e-4 / 1.15, axis.getLowerBound(), 1e-12);
    double zero = axis.valueToJava2D(0, area, RectangleEdge.LEFT);
    assertEquals(true, zero > 150 && zero < 300, "at " + zero);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0",
    "1000, 1000",
    "0.30000000000000004, 0.3",
    "1e6, 1e6",
    "2.5e-7, 2.5e-7",
    "-0.0001, -0.0001"
  })
  void numbersAreShort(double value, String text) {
    assertEquals(text, Axes.text(value));
  }

  @Test
  void roundsUpToOneTwoOrFive() {
    assertEquals(10, Axes.round(6.9));
    assertEquals(0.5, Axes.round(0.21));
    assertEquals(2, Axes.round(2));
  }

  @Test
  void negativeLossesAreShown() {
    for (double last : new double[] {-3, -1, 2}) {
      ValueAxis axis =
          Axes.loss("Loss", curve(-3, last), Axes.upTo(9), Double.POSITIVE_INFINITY, false);
      assertTrue(
          axis.getLowerBound() < -3 && axis.getUpperBound() > last, axis.getRange().toString());
    }
  }
}
