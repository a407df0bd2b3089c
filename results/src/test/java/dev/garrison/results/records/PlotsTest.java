package dev.garrison.results.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.results.figures.Figure;
import dev.garrison.testing.NeedsFonts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jfree.data.xy.YIntervalSeriesCollection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsFonts
class PlotsTest {
  private static final String TITLE = "digits: multi-krum (n=11, f=2), attacked by 2 × reverse";
  private static final ImmutableList<Point> NONE = ImmutableList.of();

  @TempDir private Path folder;

  private Plots plots(RunChange... changes) {
    return new Plots(folder.resolve("plots"), TITLE, List.of(changes));
  }

  private static RunCurves run(
      ImmutableList<Point> training, ImmutableList<Point> loss, ImmutableList<Point> accuracy) {
    return new RunCurves(training, loss, accuracy, OptionalLong.empty());
  }

  /** From 1 downwards, after every so many steps. */
  private static ImmutableList<Point> falling(int count, int apart) {
    return LongStream.range(0, count)
        .mapToObj(i -> new Point(i * apart, 1 - i / (double) count))
        .collect(ImmutableList.toImmutableList());
  }

  private static YIntervalSeriesCollection curves(Figure figure) {
    return (YIntervalSeriesCollection)
        figure.chart().getPlot().getLegendItems().get(0).getDataset();
  }

  private String svg(String name) throws IOException {
    return Files.readString(folder.resolve("plots").resolve(name + ".svg"));
  }

  @Test
  void trainingHasMeanAndRangeBesideTheTestLoss() {
    YIntervalSeriesCollection curves =
        curves(plots().loss(run(falling(1000, 1), falling(11, 100), NONE)));
    assertEquals("test examples", curves.getSeriesKey(0));
    assertEquals(11, curves.getItemCount(0));
    assertEquals("training batches (mean and range of 10 steps)", curves.getSeriesKey(1));
    assertEquals(100, curves.getItemCount(1));
    assertEquals(4, curves.getXValue(1, 0));
    assertEquals(0.9955, curves.getYValue(1, 0), 1e-12);
    assertEquals(0.991, curves.getStartYValue(1, 0), 1e-12);
    assertEquals(1, curves.getEndYValue(1, 0));
  }

  @Test
  void aShortRunHasEveryBatch() {
    YIntervalSeriesCollection curves = curves(plots().loss(run(falling(50, 1), NONE, NONE)));
    assertEquals(1, curves.getSeriesCount());
    assertEquals("training batches", curves.getSeriesKey(0));
    assertEquals(50, curves.getItemCount(0));
  }

  @Test
  void accuracyIsInPercent() {
    YIntervalSeriesCollection curves =
        curves(plots().accuracy(run(NONE, NONE, ImmutableList.of(new Point(7, 0.25)))));
    assertEquals(25, curves.getYValue(0, 0));
  }

  @Test
  void writesPngAndSvgOfWhatThereIs() throws Exception {
    plots().draw(run(falling(50, 1), NONE, NONE));
    assertEquals(List.of("loss.png", "loss.svg"), files(), "of a regression");
    plots().draw(run(NONE, NONE, falling(3, 10)));
    assertEquals(List.of("accuracy.png", "accuracy.svg", "loss.png", "loss.svg"), files());
    assertTrue(svg("accuracy").contains(">Test accuracy (%)<"));
    assertTrue(svg("accuracy").contains(">" + TITLE + "<"));
  }

  @Test
  void theTitleSaysWhatIsDrawn() {
    RunCurves run = run(falling(50, 1), NONE, falling(3, 10));
    assertEquals("Accuracy", plots().accuracy(run).chart().getTitle().getText());
    assertEquals("Loss", plots().loss(run).chart().getTitle().getText());
  }

  private List<String> files() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("plots"))) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @Test
  void aRunThatDivergesKeepsTheStepsBeforeInSight() throws Exception {
    ImmutableList<Point> training =
        LongStream.range(0, 80)
            .mapToObj(step -> new Point(step, step < 50 ? 2 : Math.pow(10, step - 49)))
            .collect(ImmutableList.toImmutableList());
    plots().draw(new RunCurves(training, NONE, NONE, OptionalLong.of(80)));
    String svg = svg("loss");
    assertTrue(svg.contains(">The model diverged at step 80: a loss was no longer a number<"));
    assertTrue(svg.contains(">Losses above 10 are not shown<"));
    assertTrue(svg.contains(">9<") && !svg.contains(">100<"), svg);
  }

  @Test
  void marksTheStepAfterWhichTheRunWasAnotherOne() throws Exception {
    String dashes = "stroke-dasharray=\"6,4\"";
    plots().draw(run(NONE, NONE, falling(21, 15)));
    assertFalse(svg("accuracy").contains(dashes));
    String what = "--aggregator: average before, median after";
    plots(new RunChange(150, ImmutableList.of(what))).draw(run(NONE, NONE, falling(21, 15)));
    assertTrue(svg("accuracy").contains(dashes));
    assertTrue(svg("accuracy").contains(">" + what + "<"));
  }

  @Test
  void writesNothingWithoutValues() throws Exception {
    plots().draw(run(NONE, NONE, NONE));
    assertFalse(Files.exists(folder.resolve("plots")));
  }

  @Test
  void saysWhenTheFileCannotBeWritten() throws Exception {
    Path file = Files.writeString(folder.resolve("plots"), "x");
    UserException e =
        assertThrows(UserException.class, () -> plots().draw(run(NONE, NONE, falling(2, 1))));
    assertTrue(
        e.getMessage().startsWith(file.resolve("accuracy.png") + ": cannot be written: "),
        e.getMessage());
  }
}
