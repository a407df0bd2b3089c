package dev.garrison.attacks;

import com.google.common.collect.ObjectArrays;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
import dev.garrison.attacks.SeparationSearch.Found;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Supplier;
import java.util.function.ToDoubleBiFunction;

/**
 * How far to go in a direction so that the defence is taken farthest from the honest mean.
 *
 * <p>Formula: the x that {@link LineSearch#maximize} finds for ‖defence(H ∪ b copies of row(x)) −
 * μ‖₂. A step that the defence would skip counts as no gain, and so does a result that is not
 * finite. One thread at a time; one vector is kept. Cost: one run of the defence for each
 * evaluation. A {@link SeparationSearch} may repeat the search with rows that differ.
 *
 * <p>Every row tried lies in the span of the h honest rows, μ and σ. Where the defence has a {@link
 * KnownDefence#twin}, the search runs on their h + 2 coordinates in that span. One run on the real
 * rows then confirms the harm. If it does not, the search is repeated on the real rows. Coordinates
 * are up to √d times the real values, so the span cannot try rows that near the greatest float.
 *
 * <p>A coordinate-wise rule needs real columns. Its twin gets a {@link WeightedSample} of them,
 * followed by the coordinates of all other columns. These short rows have the inner products of the
 * real ones, so the pre-aggregators choose as they would there. The rule's result is thus the real
 * one in the sampled columns, from which the harm is estimated. A device tries all columns, since
 * drawing the sample would bring μ and σ to the heap.
 */
final class DefenceSearch {
  /** With fewer evaluations, finding the span costs as much as it saves. */
  private static final int MINIMUM_EVALUATIONS = 5;

  /** The span costs h²·d and a try about h·d, so it pays up to some rows for each evaluation. */
  private static final int ROWS_PER_EVALUATION = 6;

  /** The real rows must be that many times longer than their coordinates. */
  private static final int MINIMUM_SHRINKING = 16;

  /** The share of the predicted harm that confirms it. The search itself resolves only 1%. */
  private static final double CONFIRMED = 0.999;

  /** The same two for a sample of columns, whose estimate is off by a few percent. */
  private static final int MINIMUM_SAMPLE_SHRINKING = 8;

  private static final double SAMPLE_CONFIRMED = 0.95;

  /** Harm below this share of ‖μ‖ + ‖σ‖ is the rounding of floats. */
  private static final double ROUNDING = 1e-6;

  /** The rows among which the search chooses. */
  @FunctionalInterface
  interface Line {
    /**
     * Writes the row of an x, as far from the mean as x times the honest rows' spread. It is a
     * linear combination of the spread's μ and σ.
     */
    void write(double x, HonestSpread spread, Row row);
  }

  private final int evaluations;
  private final int columns;
  private final SeparationSearch separations;
  private final LineShifts shifts = new LineShifts();
  private final RowSpan span = new RowSpan();
  private final WeightedSample sample = new WeightedSample();
  private final Harm real = new Harm(DefenceSearch::squaredDistance);
  private final Harm spanned = new Harm(DefenceSearch::squaredDistance);
  private final Harm sampled = new Harm((a, b) -> sample.squaredDistance(a.values(), b.values()));

  DefenceSearch(SearchEffort effort, boolean distinct) {
    this.separations = new SeparationSearch(distinct);
    this.evaluations = effort.evaluations();
    this.columns = effort.columns();
  }

  /**
   * Searches, and fills the forged rows with the best that was found.
   *
   * @param view whose defence is run, if that is allowed
   * @param spread of the honest rows
   * @param fallback x that is tried first, and taken where the defence may not be run or nothing
   *     moves it
   */
  void forge(AdversaryView view, HonestSpread spread, double fallback, Line line, Row[] forged) {
    if (!view.defence().allowsSearch()) {
      line.write(fallback, spread, forged[0]);
      ForgedRows.copyFirst(forged);
      return;
    }
    DoubleUnaryOperator distance = real.along(line, view, spread, forged[0]);
    if (separations.separates(forged)) {
      shifts.prepare(line, spread);
    }
    DoubleUnaryOperator harm = separations.separates(forged) ? recording(distance) : distance;
    LineSearch.Best equal =
        onShortRows(view, spread, fallback, line, harm)
            .orElseGet(() -> LineSearch.maximize(harm, fallback, evaluations));
    Found ofEqualRows = found(equal, fallback, line, spread);
    separations.forge(
        view,
        ofEqualRows,
        rehearsals -> {
          DoubleUnaryOperator apart = recording(real.along(line, rehearsals, spread, forged[0]));
          LineSearch.Best best = LineSearch.maximize(apart, fallback, evaluations);
          // Distinct rows have to gain both in distance and along the line
          return best.value() > equal.value() ? found(best, fallback, line, spread) : ofEqualRows;
        },
        forged);
  }

  private DoubleUnaryOperator recording(DoubleUnaryOperator harm) {
    return x -> {
      double distance = harm.applyAsDouble(x);
      shifts.record(x, distance > 0 ? Optional.of(real.out) : Optional.empty());
      return distance;
    };
  }

  private Found found(LineSearch.Best best, double fallback, Line line, HonestSpread spread) {
    double x = best.value() > 0 ? best.x() : fallback;
    return new Found(row -> line.write(x, spread, row), shifts.at(x), 0);
  }

  /**
   * Returns empty if short rows cannot serve, or if the real harm falls short of their prediction.
   */
  private Optional<LineSearch.Best> onShortRows(
      AdversaryView view,
      HonestSpread spread,
      double fallback,
      Line line,
      DoubleUnaryOperator harm) {
    int h = view.honest().count();
    if (!pays(h + 2, view.honest().dimension()) || view.defence().twin().isEmpty()) {
      return Optional.empty();
    }
    Row[] moments = {spread.meanRow(), spread.deviationRow()};
    Row[] whole = ObjectArrays.concat(view.honest().handles(), moments, Row.class);
    boolean exact = view.defence().isRotationEquivariant();
    Optional<float[][]> found = exact ? span.coordinates(whole) : withSample(whole, spread);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    float[][] rows = found.get();
    AdversaryView reduced =
        new AdversaryView(
            view.honest().withRows(Arrays.copyOf(rows, h)),
            view.byzantine(),
            view.cohort(),
            view.defence().twin().orElseThrow());
    LineSearch.Best predicted =
        LineSearch.maximize(
            (exact ? spanned : sampled)
                .along(
                    line,
                    reduced,
                    HonestSpread.of(rows[h], rows[h + 1]),
                    Row.of(new float[rows[0].length])),
            fallback,
            evaluations);
    double done = harm.applyAsDouble(predicted.x());
    double rounding = ROUNDING * (norm(rows[h]) + norm(rows[h + 1]));
    boolean confirmed =
        done + rounding >= (exact ? CONFIRMED : SAMPLE_CONFIRMED) * predicted.value();
    if (confirmed && !exact) {
      view.defence().remark("searched on a sample of the coordinates");
    }
    return confirmed ? Optional.of(new LineSearch.Best(predicted.x(), done)) : Optional.empty();
  }

  private Optional<float[][]> withSample(Row[] handles, HonestSpread spread) {
    boolean isShort = handles[0].dimension() <= (long) MINIMUM_SAMPLE_SHRINKING * columns;
    if (columns == 0 || isShort || !handles[0].space().isHeap()) {
      return Optional.empty();
    }
    float[][] whole = Row.valuesOf(handles);
    sample.draw(spread, columns);
    int k = whole.length;
    float[][] rows = sample.gather(whole, columns + k);
    return span.coordinatesWithout(whole, rows)
        .map(rest -> {
          for (int i = 0; i < k; i++) {
            System.arraycopy(rest[i], 0, rows[i], columns, k);
          }
          return rows;
        });
  }

  private static double squaredDistance(Row a, Row b) {
    return a.space().squaredDistances(new Row[] {a}, b)[0];
  }

  private boolean pays(int k, int d) {
    return evaluations >= MINIMUM_EVALUATIONS
        && k / ROWS_PER_EVALUATION <= evaluations
        && d >= MINIMUM_SHRINKING * k;
  }

  private static double norm(float[] row) {
    return Math.sqrt(Vectors.dot(row, row, 0, row.length));
  }

  /** How far rows take the defence from the honest mean. Keeps one vector of their length. */
  private static final class Harm {
    private final ToDoubleBiFunction<Row, Row> squaredDistance;
    private final OwnRows own = new OwnRows();
    private Row out;

    Harm(ToDoubleBiFunction<Row, Row> squaredDistance) {
      this.squaredDistance = squaredDistance;
    }

    /** The harm of each x; its row is written to {@code forged}. */
    DoubleUnaryOperator along(Line line, AdversaryView view, HonestSpread spread, Row forged) {
      Rehearsal rehearsal = Rehearsal.ofEqualRows(view, forged);
      return along(line, () -> rehearsal, spread, forged);
    }

    /** The same, with a rehearsal that is asked for after each row is written. */
    DoubleUnaryOperator along(
        Line line, Supplier<Rehearsal> rehearsals, HonestSpread spread, Row forged) {
      out = own.get(0, forged);
      return x -> {
        line.write(x, spread, forged);
        return rehearsals.get().run(out) ? distance(spread.meanRow()) : 0;
      };
    }

    private double distance(Row mean) {
      double squared = squaredDistance.applyAsDouble(out, mean);
      return Double.isFinite(squared) ? Math.sqrt(squared) : 0;
    }
  }
}
