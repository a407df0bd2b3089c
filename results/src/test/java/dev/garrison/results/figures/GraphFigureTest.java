package dev.garrison.results.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.gossip.graphs.Ring;
import dev.garrison.core.Seed;
import dev.garrison.testing.NeedsFonts;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.util.Collections;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

class GraphFigureTest {
  private static Figure ring(Double... percents) {
    return new GraphFigure(
            new Ring().connect(percents.length, new Seed(1)).neighbours(),
            ImmutableList.copyOf(percents))
        .figure("A ring", "a note");
  }

  private static long pixels(BufferedImage image, Color colour) {
    int[] all = image.getRGB(0, 0, image.getWidth(), image.getHeight(), null, 0, image.getWidth());
    return IntStream.of(all).filter(pixel -> pixel == colour.getRGB()).count();
  }

  @Test
  @NeedsFonts
  void nodesHaveTheirNumberAndTheColourOfTheirValue() throws Exception {
    Figure figure = ring(20.0, 40.0, Double.NaN, 90.0);
    List<String> words = SvgTexts.of(figure).words();
    assertTrue(
        words.containsAll(List.of("A ring", "0", "1", "2", "3", "a note")), words.toString());
    BufferedImage image = ImageIO.read(new ByteArrayInputStream(Formats.png(figure)));
    Viridis colours = Viridis.of(DoubleStream.of(20, 40, 90));
    long disc = pixels(image, colours.getPaint(40));
    assertTrue(disc > 500, "pixels of a node: " + disc);
    assertEquals(
        disc * 4 / Math.PI, pixels(image, colours.getPaint(Double.NaN)), 0.2 * disc, "a square");
  }

  @Test
  @NeedsFonts
  void aGreatGraphHasRoomButNoNumbers() throws Exception {
    Figure figure = ring(Collections.nCopies(256, 50.0).toArray(Double[]::new));
    assertTrue(SvgTexts.of(figure).words().stream().noneMatch("255"::equals));
  }
}
