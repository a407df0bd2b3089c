package dev.garrison.results.figures;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.testing.NeedsFonts;
import java.awt.Dimension;
import java.awt.font.FontRenderContext;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.jfree.data.Range;
import org.jfree.data.xy.YIntervalSeriesCollection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NeedsFonts
class FigureTest {
  private static Figure figure(int rows, int columns, int curves, double factor) {
    YIntervalSeriesCollection all = new YIntervalSeriesCollection();
    for (int i = 0; i < curves; i++) {
      Means means = new Means();
      for (int x = 1; x <= 40; x++) {
        means.add(x, 0.9 * factor * (i + 1) / x);
        means.add(x, 1.1 * factor * (i + 1) / x);
      }
      all.addSeries(means.curve("run number " + i + " of some & more", 1));
    }
    Range x = Axes.upTo(40);
    return Figure.of(
        "A title <above> all",
        IntStream.range(0, rows)
            .mapToObj(row ->
                IntStream.range(0, columns)
                    .mapToObj(column ->
                        new Panel(
                            "title",
                            Axes.counts("Epoch", x),
                            Axes.loss("Loss", List.of(all), x, 1e99, false),
                            all))
                    .collect(ImmutableList.toImmutableList()))
            .collect(ImmutableList.toImmutableList()),
        "Lines: means");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, 1, 1",
    "2, 3, 5, 0.1",
    "2, 2, 12, 1",
    "1, 3, 2, 1e-7",
    "3, 1, 7, 123456",
    "2, 3, 3, 1e12"
  })
  void noTextIsOutsideOrOnAnother(int rows, int columns, int curves, double factor)
      throws Exception {
    SvgTexts texts = SvgTexts.of(figure(rows, columns, curves, factor));
    assertTrue(texts.all().size() > curves + 5, "texts: " + texts.words());
    for (int i = 0; i < texts.all().size(); i++) {
      SvgTexts.Text one = texts.all().get(i);
      assertTrue(texts.page().contains(one.box()), one + " is outside");
      for (SvgTexts.Text other : texts.all().subList(0, i)) {
        assertFalse(one.box().intersects(other.box()), one + " is on " + other);
      }
    }
  }

  @Test
  void aLongNameHasRoom() throws Exception {
    YIntervalSeriesCollection curves = new YIntervalSeriesCollection();
    String name = "a rule with many arguments ".repeat(6).strip();
    curves.addSeries(new Means().curve(name, 1));
    Range x = Axes.upTo(1);
    Panel panel = new Panel("", Axes.counts("x", x), Axes.percent("y", List.of(curves), x), curves);
    SvgTexts texts = SvgTexts.of(Figure.of("", ImmutableList.of(ImmutableList.of(panel)), ""));
    assertTrue(texts.words().contains(name), texts.words().toString());
    texts.all().forEach(text -> assertTrue(texts.page().contains(text.box()), text.toString()));
  }

  @Test
  void aLongLabelIsSmallerInsteadOfCutOff() {
    Range x = Axes.upTo(1);
    String label = "Training loss (mean of batches), log scale";
    Panel panel =
        new Panel("", Axes.counts("", x), Axes.counts(label, x), new YIntervalSeriesCollection());
    panel.fit(500);
    assertEquals(Look.font(13), panel.plot().getRangeAxis().getLabelFont());
    panel.fit(255);
    double length =
        panel
            .plot()
            .getRangeAxis()
            .getLabelFont()
            .getStringBounds(label, new FontRenderContext(null, true, true))
            .getWidth();
    assertEquals(200, length, 5);
  }

  @Test
  void textsKeepTheirSignsAndHaveFontsThatAreEverywhere() throws Exception {
    Figure figure = figure(1, 1, 1, 1);
    assertTrue(
        SvgTexts.of(figure)
            .words()
            .containsAll(
                List.of("A title <above> all", "run number 0 of some & more", "Lines: means")));
    String svg = new String(Formats.svg(figure), UTF_8);
    assertEquals(
        svg.split("font-family=").length, svg.split(", sans-serif\"").length, "other fonts");
  }

  @Test
  void thePngIsTwiceAsLargeAndHasTheColourOfEveryCurve() throws Exception {
    Figure figure = figure(2, 3, 7, 1);
    BufferedImage image = ImageIO.read(new ByteArrayInputStream(Formats.png(figure)));
    assertEquals(2 * 1224, image.getWidth());
    assertEquals(2 * figure.height(), image.getHeight());
    int[] pixels =
        image.getRGB(0, 0, image.getWidth(), image.getHeight(), null, 0, image.getWidth());
    for (int i = 0; i < 7; i++) {
      int rgb = Look.colour(i).getRGB();
      assertTrue(IntStream.of(pixels).filter(p -> p == rgb).count() > 500, "curve " + i);
    }
  }

  @Test
  void theSameFigureHasTheSameBytes() {
    assertArrayEquals(Formats.png(figure(2, 2, 3, 1)), Formats.png(figure(2, 2, 3, 1)));
    assertArrayEquals(Formats.svg(figure(2, 2, 3, 1)), Formats.svg(figure(2, 2, 3, 1)));
  }

  @Test
  void canHaveAnotherSizeButNotATinyOne() {
    Figure figure = figure(1, 1, 2, 1);
    Figure other = figure.resized(new Dimension(500, 400));
    assertEquals("500x400", other.width() + "x" + other.height());
    String message =
        assertThrows(UserException.class, () -> figure.resized(new Dimension(100, 300)))
            .getMessage();
    assertEquals(
        "--size: expected at least 442x%d for this figure, got 100x300"
            .formatted(figure.height() * 2 / 3),
        message);
  }
}
