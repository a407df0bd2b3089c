package dev.garrison.results.records;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.results.figures.Means;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jfree.data.xy.YIntervalSeries;
import org.junit.jupiter.api.Test;

class CurvesTest {
  @Test
  void leavesOutValuesThatAreNotFinite() {
    assertEquals(
        List.of(new Point(1, 2)),
        Curves.finite(
            List.of(
                new Point(0, Double.NaN),
                new Point(1, 2),
                new Point(2, Double.POSITIVE_INFINITY))));
  }

  @Test
  void takesMeansOverStretchesThatAreTheSameForEveryRun() {
    assertEquals(
        List.of(new Point(1, 1), new Point(4, 4), new Point(7, 6.5)), Curves.binned(ramp(8), 3));
    assertEquals(
        List.of(new Point(1, 2), new Point(4, 3)), Curves.binned(ramp(8).subList(2, 4), 3));
    assertEquals(ramp(5), Curves.binned(ramp(5), 1));
    assertEquals(1, Curves.stretch(7));
    assertEquals(10_000, Curves.stretch(1_000_000));
  }

  @Test
  void thereIsAGapWhereNobodyLookedForLong() {
    Means means = new Means();
    List.of(0, 10, 90, 100).forEach(step -> means.add(step, step));
    YIntervalSeries curve = Curves.curve("", means, 100);
    assertEquals(
        List.of(0.0, 10.0, Double.NaN, Double.NaN, 90.0, 100.0),
        IntStream.range(0, curve.getItemCount()).mapToObj(curve::getYValue).toList());
  }

  @Test
  void lossesThatBlowUpAreOutOfSight() {
    List<Point> good = List.of(new Point(0, 2), new Point(5, 0.1));
    List<Point> bad = List.of(new Point(0, 2), new Point(5, 1e30));
    assertEquals(Double.POSITIVE_INFINITY, Curves.ceiling(List.of(good, List.of())));
    double ceiling = Curves.ceiling(List.of(good, bad));
    assertEquals(10, ceiling);
    assertEquals(good, Curves.below(ceiling, good));
    assertEquals(List.of(new Point(0, 2), new Point(5, 10_000)), Curves.below(ceiling, bad));
  }

  private static List<Point> ramp(int count) {
    return LongStream.range(0, count).mapToObj(step -> new Point(step, step)).toList();
  }

  @Test
  void aFewRegularEvaluationsAreConnectedButALongerGapIsNot() {
    List<Point> points =
        List.of(new Point(0, 1), new Point(200, 1), new Point(400, 1), new Point(1000, 1));
    Means means = new Means();
    points.forEach(point -> means.add((double) point.step(), point.value()));
    // A gap adds an item at each of its ends
    assertEquals(points.size() + 2, Curves.curve("", means, 1000, points).getItemCount());
  }
}
