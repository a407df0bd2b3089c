package dev.garrison.results.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.testing.NeedsFonts;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

class HeatMapTest {
  private static final Viridis EVEN = new Viridis(0, 100, 1);

  private static HeatMap.Cell cell(double percent) {
    return new HeatMap.Cell(Double.isNaN(percent) ? "–" : Math.round(percent) + "", percent);
  }

  private static long pixels(BufferedImage image, Color colour) {
    int[] all = image.getRGB(0, 0, image.getWidth(), image.getHeight(), null, 0, image.getWidth());
    return IntStream.of(all).filter(pixel -> pixel == colour.getRGB()).count();
  }

  @Test
  @NeedsFonts
  void namesStayLevelOverWideCells() throws Exception {
    ImmutableList<String> names = ImmutableList.of("optimal-little", "reverse");
    HeatMap map =
        new HeatMap(
            names, ImmutableList.of(new HeatMap.Row("a", ImmutableList.of(cell(1), cell(2)))));
    assertTrue(SvgTexts.of(map.figure("", "")).words().containsAll(names));
  }

  @Test
  @NeedsFonts
  void cellsHaveTheColourOfTheirValueAndItsText() throws Exception {
    Figure figure =
        new HeatMap(
                ImmutableList.of("one", "two"),
                ImmutableList.of(
                    new HeatMap.Row("a", ImmutableList.of(cell(20), cell(40))),
                    new HeatMap.Row("b", ImmutableList.of(cell(90), cell(Double.NaN)))))
            .figure("Accuracy", "a note");
    List<String> words = SvgTexts.of(figure).words();
    assertTrue(
        words.containsAll(List.of("Accuracy", "one", "two", "a", "b", "40", "90", "–", "a note")),
        words.toString());
    BufferedImage image = ImageIO.read(new ByteArrayInputStream(Formats.png(figure)));
    Viridis colours = Viridis.of(DoubleStream.of(20, 40, 90, Double.NaN));
    long first = pixels(image, colours.getPaint(20));
    assertTrue(first > 10_000, "pixels of a cell: " + first);
    for (double value : new double[] {40, 90, Double.NaN}) {
      assertEquals(first, pixels(image, colours.getPaint(value)), 0.1 * first, "of " + value);
    }
  }

  @Test
  @NeedsFonts
  void longNamesHaveRoom() throws Exception {
    String name = "org.example.AnAttackWithAVeryLongName,argument:1.5,other:(a,b:2)";
    HeatMap map =
        new HeatMap(
            ImmutableList.of(name),
            ImmutableList.of(new HeatMap.Row(name, ImmutableList.of(cell(1)))));
    SvgTexts texts = SvgTexts.of(map.figure("", "note ".repeat(90)));
    assertTrue(texts.words().contains(name), texts.words().toString());
    texts.all().forEach(text -> assertTrue(texts.page().contains(text.box()), text.toString()));
  }

  @Test
  void coloursSpreadWhereTheValuesAre() {
    Viridis even = Viridis.of(DoubleStream.of(0, 50, 100));
    assertEquals(new Viridis(0, 100, 1), even);
    Viridis high = Viridis.of(DoubleStream.of(3, 80, 90, 91, 92.4));
    assertEquals(new Viridis(3, 93, 3), high);
    assertEquals(new Viridis(72, 92, 1), Viridis.of(DoubleStream.of(82, 82, 92)), "hardly differ");
    assertEquals(EVEN, Viridis.of(DoubleStream.of(Double.NaN)));
  }

  @Test
  void everyNumberCanBeReadOnItsColour() {
    for (int percent = 0; percent <= 100; percent++) {
      Color colour = EVEN.getPaint(percent);
      double contrast = contrast(colour, Viridis.textOn(colour));
      // What WCAG 2 asks of text, level AA
      assertTrue(contrast >= 4.5, percent + ": " + contrast);
    }
    assertEquals(new Color(0x440154), EVEN.getPaint(0));
    assertEquals(new Color(0xFDE725), EVEN.getPaint(100));
  }

  @Test
  void isLighterForHigherValuesAlsoInGrey() {
    for (int percent = 1; percent <= 100; percent++) {
      double before = contrast(Color.BLACK, EVEN.getPaint(percent - 1));
      assertTrue(contrast(Color.BLACK, EVEN.getPaint(percent)) > before, "at " + percent);
    }
  }

  /** Contrast ratio in [1, 21], as WCAG 2 defines it. */
  private static double contrast(Color a, Color b) {
    double lighter = Math.max(luminance(a), luminance(b));
    double darker = Math.min(luminance(a), luminance(b));
    return (lighter + 0.05) / (darker + 0.05);
  }

  private static double luminance(Color colour) {
    return 0.2126 * linear(colour.getRed())
        + 0.7152 * linear(colour.getGreen())
        + 0.0722 * linear(colour.getBlue());
  }

  private static double linear(int channel) {
    double value = channel / 255.0;
    return value <= 0.04045 ? value / 12.92 : Math.pow((value + 0.055) / 1.055, 2.4);
  }
}
