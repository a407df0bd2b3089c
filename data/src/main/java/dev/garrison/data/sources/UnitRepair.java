package dev.garrison.data.sources;

import com.google.common.math.PairedStatsAccumulator;
import com.google.common.math.Stats;
import dev.garrison.core.Batch;
import dev.garrison.data.sources.NumericColumns.Quantity;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tests whether large or small values are another unit: their rows' error must stand out as they
 * are, and no longer once the factor is undone. Not thread-safe.
 */
final class UnitRepair {
  private static final int SEARCH_ROWS = 100;
  private static final int SEARCH_STEPS = 16;

  /** A column that undoing this factor repairs. */
  record Repair(String column, double factor, double strength) {}

  private final NumericColumns numbers;
  private final ColumnFacts facts;
  private final ReferenceModel model;
  private final ErrorCheck errors;
  private final double threshold;
  private final Map<Quantity, double[]> trends = new HashMap<>();

  UnitRepair(
      NumericColumns numbers,
      ColumnFacts facts,
      ReferenceModel model,
      ErrorCheck errors,
      int sources) {
    this.numbers = numbers;
    this.facts = facts;
    this.model = model;
    this.errors = errors;
    threshold = Spread.threshold(sources);
  }

  /** Tries the inputs, and then the label. Undoing both would also "repair" a larger store. */
  Optional<Repair> find(int[] rows, List<Magnitude> own) {
    return find(rows, own, false).or(() -> find(rows, own, true));
  }

  private Optional<Repair> find(int[] all, List<Magnitude> own, boolean label) {
    List<Integer> columns =
        IntStream.range(0, own.size())
            .filter(k ->
                numbers.quantities().get(k).isLabel() == label
                    && numbers.check(k).differs(own.get(k)))
            .boxed()
            .toList();
    Optional<Integer> named =
        columns.stream().filter(k -> numbers.check(k).mayBeUnit(own.get(k))).findFirst();
    if (named.isEmpty()) {
      return Optional.empty();
    }
    Map<Quantity, Double> factors = new LinkedHashMap<>();
    columns.forEach(
        k -> factors.put(numbers.quantities().get(k), numbers.check(k).factor(own.get(k))));
    int[] rows =
        facts.withinRange(
            ReferenceModel.sample(all, NumericColumns.MAX_ROWS),
            factors.keySet().stream().mapToInt(Quantity::cell).toArray());
    Quantity column = numbers.quantities().get(named.get());
    int[] sample = ReferenceModel.sample(rows, SEARCH_ROWS);
    columns.forEach(k ->
        refine(
            sample,
            factors,
            numbers.quantities().get(k),
            3 * numbers.check(k).uncertainty(own.get(k))));
    List<double[]> given = residuals(rows, factors, true);
    List<double[]> undone = residuals(rows, factors, false);
    double before = errors.excess(given.stream().mapToDouble(ReferenceModel::loss));
    double after = errors.excess(undone.stream().mapToDouble(ReferenceModel::loss));
    // A weak trend hardly raises the errors, but gives them one sign
    double bias =
        rows.length >= AgreementCheck.MIN_ROWS && hasTrend(column) ? removedBias(given, undone) : 0;
    double strength = Math.max(after < before / 2 ? before : 0, bias);
    return strength > threshold && after < threshold
        ? Optional.of(new Repair(column.name(), factors.get(column), strength))
        : Optional.empty();
  }

  /** Returns the clearest mean residual that undoing halves, in standard errors. */
  private static double removedBias(List<double[]> given, List<double[]> undone) {
    double[] remaining = Ridge.mean(undone);
    double clearest = 0;
    for (int k = 0; k < remaining.length; k++) {
      int output = k;
      Stats bias = Stats.of(given.stream().mapToDouble(residuals -> residuals[output]));
      if (Math.abs(remaining[k]) < Math.abs(bias.mean()) / 2) {
        clearest = Math.max(clearest, Math.abs(Spread.errorsFromZero(bias)));
      }
    }
    return clearest;
  }

  /** Searches for the best factor within the uncertainty of its logarithm, by ternary search. */
  private void refine(int[] rows, Map<Quantity, Double> factors, Quantity column, double radius) {
    double centre = factors.get(column);
    for (int step = 0; step < SEARCH_STEPS; step++) {
      double ratio = StrictMath.exp(radius * StrictMath.pow(2.0 / 3, step) / 3);
      factors.put(column, centre * ratio);
      double above = undoneLoss(rows, factors);
      factors.put(column, centre / ratio);
      centre = above < undoneLoss(rows, factors) ? centre * ratio : centre / ratio;
    }
    factors.put(column, centre);
  }

  private double undoneLoss(int[] rows, Map<Quantity, Double> factors) {
    return residuals(rows, factors, false).stream().mapToDouble(ReferenceModel::loss).sum();
  }

  private List<double[]> residuals(int[] rows, Map<Quantity, Double> factors, boolean asGiven) {
    return IntStream.of(rows).mapToObj(row -> residuals(row, factors, asGiven)).toList();
  }

  /**
   * Returns a row's residuals with the factors undone, or as it is given. The model knows no values
   * beyond its bounds, so the column's trend predicts those, if it has one.
   */
  private double[] residuals(int row, Map<Quantity, Double> factors, boolean asGiven) {
    double[] cells = numbers.cells(row);
    Batch example = model.read(row);
    double[] shift = new double[model.targets(row).length];
    factors.forEach((column, factor) -> {
      float[] values = column.isLabel() ? example.targets() : example.inputs();
      int at = Math.max(0, column.input());
      float undone = column.scaling().apply(cells[column.cell()] / factor);
      if (asGiven && Math.abs(values[at]) > ReferenceFeatures.MAX_INPUT && hasTrend(column)) {
        Ridge.addScaled(shift, trends.get(column), values[at] - undone);
        values[at] = undone;
      } else if (!asGiven && !Float.isNaN(undone)) {
        values[at] = undone;
      }
    });
    double[] outputs = model.outputs(row, example);
    Ridge.addScaled(outputs, shift, 1);
    return model.residuals(example, outputs);
  }

  /** Returns whether the labels of the trusted rows clearly rise or fall with an input. */
  boolean hasTrend(Quantity column) {
    return !column.isLabel()
        && DoubleStream.of(trends.computeIfAbsent(column, this::trend))
            .anyMatch(slope -> slope != 0);
  }

  private double[] trend(Quantity column) {
    List<PairedStatsAccumulator> byOutput =
        Stream.generate(PairedStatsAccumulator::new).limit(model.targets(0).length).toList();
    for (int row : model.trustedRows()) {
      double value = numbers.scaled(row, column);
      double[] targets = model.targets(row);
      for (int k = 0; k < targets.length; k++) {
        byOutput.get(k).add(value, targets[k]);
      }
    }
    return byOutput.stream()
        .mapToDouble(pairs -> isClear(pairs, byOutput.size()) ? pairs.leastSquaresFit().slope() : 0)
        .toArray();
  }

  private static boolean isClear(PairedStatsAccumulator pairs, int tests) {
    return pairs.count() > 1
        && Math.abs(pairs.populationCovariance()) * Math.sqrt((double) pairs.count())
            > Spread.threshold(tests)
                * pairs.xStats().populationStandardDeviation()
                * pairs.yStats().populationStandardDeviation();
  }
}
