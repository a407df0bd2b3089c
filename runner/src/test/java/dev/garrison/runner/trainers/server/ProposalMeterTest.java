package dev.garrison.runner.trainers.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Average;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Median;
import dev.garrison.aggregators.Nnm;
import dev.garrison.aggregators.Pipeline;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.SignRow;
import dev.garrison.aggregators.Weights;
import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.LoopDevice;
import dev.garrison.aggregators.space.Row;
import dev.garrison.results.records.ProposalStats;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ProposalMeterTest {
  private static List<ProposalStats> measure(Proposals rows, float... aggregate) {
    return ProposalMeter.measure(rows, Row.of(aggregate), true, i -> 1, rows.count());
  }

  @Test
  void aDeviceMeasuresAsTheHeapDoes() {
    float[][] values = {{1, 2}, {3e38f, -3e38f}, {Float.NaN, 0}, {0, 0}, {0.5f, -1}};
    try (DeviceSpace<?> device = LoopDevice.space()) {
      Row[] rows = new Row[values.length];
      for (int i = 0; i < rows.length; i++) {
        rows[i] = device.take(2);
        Row.of(values[i]).copyTo(rows[i]);
      }
      Proposals resident = Proposals.of(values).withHandles(rows);
      long before = device.traffic();

      assertEquals(
          ProposalMeter.measure(Proposals.of(values), Row.of(values[4]), true, i -> 1, rows.length),
          ProposalMeter.measure(resident, rows[4], true, i -> 1, rows.length));
      assertEquals(before, device.traffic());
    }
  }

  @Test
  void measuresOrdinaryAndHostileRows() {
    float most = Float.MAX_VALUE;
    float none = Float.NaN;
    assertEquals(
        List.of(
            new ProposalStats(0, 1, 1, 1, 0, 1, 5, 5, 5, 4, 0.6f, 1, 1),
            new ProposalStats(1, 1, 1, 1, 0, 1, 0, 0, 5, 3, 0, 1, 1),
            new ProposalStats(2, 1, 1, 1, 0, 1, most, most, 5, most, (float) -Math.sqrt(0.5), 1, 1),
            new ProposalStats(3, 1, 1, 1, 1, 0, none, none, 5, none, none, none, none)),
        measure(
            Proposals.of(
                new float[][] {{3, 4}, {0, 0}, {-most, most}, {1, Float.NEGATIVE_INFINITY}}),
            3,
            0));
  }

  @Test
  void longRowsMeasureLikeShortOnes() {
    float[][] rows = {{3, 4}, {0, 0}, {-Float.MAX_VALUE, Float.MAX_VALUE}, {1, Float.NaN}, {3, 1}};
    float[][] padded = new float[rows.length][ProposalMeter.LONG_ROW + 1];
    for (int i = 0; i < rows.length; i++) {
      padded[i][0] = rows[i][0];
      padded[i][ProposalMeter.LONG_ROW] = rows[i][1];
    }
    assertEquals(measure(Proposals.of(rows), rows[4]), measure(Proposals.of(padded), padded[4]));
  }

  @Test
  void summariesHaveTheSameDistancesAfterAMeasurement() {
    float[][] rows = new float[3][ProposalMeter.LONG_ROW];
    rows[0][0] = 3;
    rows[1][1] = 4;
    rows[2][2] = Float.POSITIVE_INFINITY;
    Proposals all = Proposals.of(rows);
    List<ProposalStats> measured = measure(all, rows[0]);
    for (float[] row : rows) {
      assertEquals(
          RowDistances.distance(row, all, rows[0], List.of()),
          RowDistances.distance(row, all, rows[0], measured));
    }
  }

  @Test
  void packedSignsMeasureLikeTheirFloats() {
    SplittableRandom random = new SplittableRandom(1);
    float[] row = new float[150];
    float[] aggregate = new float[row.length];
    for (int c = 0; c < row.length; c++) {
      row[c] = random.nextInt(3) - 1;
      aggregate[c] = random.nextFloat();
    }
    SignRow signs = new SignRow(row.length);
    signs.pack(row, SignRow.Zeros.SILENT);
    assertEquals(
        measure(Proposals.of(row), aggregate),
        measure(Proposals.ofSigns(0, new int[] {0}, new SignRow[] {signs}), aggregate));
  }

  private static double influenceOfFirst(Aggregator rule, Weights weights) {
    Proposals rows = Proposals.of(new float[][] {{1}, {2}, {9}});
    rule.aggregate(rows);
    return ProposalMeter.influence(rows, rule, weights).applyAsDouble(0);
  }

  @Test
  void aSmallWorkerHasFullInfluenceInAWeightedAverage() {
    Weights weights = Weights.of(1, 7, 8);
    assertEquals(1, influenceOfFirst(new Average(new Cohort(3, 0), weights), weights));
  }

  @Test
  void aUsersRuleHasOnlyTheInfluenceThatItNotes() {
    Aggregator silent =
        (rows, out) -> new Median(new Cohort(3, 1), Weights.equal()).aggregate(rows, out);
    assertEquals(Double.NaN, influenceOfFirst(silent, Weights.equal()));
    Aggregator first =
        (rows, out) -> {
          out[0] = rows.row(0)[0];
          rows.noteInfluence(1, 0, 0);
        };
    assertEquals(3, influenceOfFirst(first, Weights.equal()));
    assertEquals(
        1.5,
        influenceOfFirst(new Pipeline(List.of(new Nnm(new Cohort(3, 1))), first), Weights.equal()));
  }
}
