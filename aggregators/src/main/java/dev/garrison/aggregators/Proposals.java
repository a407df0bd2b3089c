package dev.garrison.aggregators;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.algorithms.Distances;
import dev.garrison.aggregators.kernels.PairwiseDistances;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.UserException;
import dev.garrison.core.marks.Internal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The proposals present at one step: rows of equal length in the order of their workers' ids, and a
 * note of the rows a rule left out. The rows are the caller's arrays, not copies; they do not
 * change while the proposals are in use.
 *
 * <p>Proposals may be packed signs; a row asked for as floats is then unpacked, once.
 *
 * <p>One thread at a time for {@link #exclude}; reading is free.
 */
public final class Proposals {
  private final float[][] rows;
  private final Optional<SignRow[]> signs;

  /** Null unless the rows lie on a device. */
  private Row[] resident;

  /** Whether {@link #row} gives an array of its own for a device's row, and not the shared one. */
  private boolean clonesResident;

  private final Function<SignRow, float[]> unpack;
  private final int[] workers;
  private final int dimension;
  private final long step;
  private Supplier<Optional<PairwiseDistances>> known = Optional::empty;
  private Optional<Distances> assumed = Optional.empty();
  private Optional<Change> change = Optional.empty();

  private Optional<Influence> ofBundledRule = Optional.empty();
  private Optional<Influence> ofOtherRule = Optional.empty();
  private Optional<Origin> origin = Optional.empty();
  private NoteSink notes = NoteSink.NONE;
  private final BitSet excluded = new BitSet();
  private final List<Disagreement> outvoted = new ArrayList<>();

  /**
   * @param step number of the step, from 0
   * @param workers id of the worker of each row, strictly increasing
   * @param rows at least one, all of length d
   */
  public Proposals(long step, int[] workers, float[][] rows) {
    this(step, workers, rows.clone(), Optional.empty(), Proposals::unpacked, lengths(rows));
  }

  private Proposals(
      long step,
      int[] workers,
      float[][] rows,
      Optional<SignRow[]> signs,
      Function<SignRow, float[]> unpack,
      int[] lengths) {
    checkArgument(
        rows.length > 0 && rows.length == workers.length,
        "expected as many rows as workers and at least 1, got %s rows, %s workers",
        rows.length,
        workers.length);
    this.dimension = lengths[0];
    for (int i = 0; i < rows.length; i++) {
      if (lengths[i] != dimension) {
        throw new IllegalArgumentException(
            "rows[" + i + "]: expected length " + dimension + ", got " + lengths[i]);
      }
      if (i > 0 && workers[i] <= workers[i - 1]) {
        throw new IllegalArgumentException(
            "workers[" + i + "]: expected more than " + workers[i - 1] + ", got " + workers[i]);
      }
    }
    this.rows = rows;
    this.signs = signs;
    this.unpack = unpack;
    this.workers = workers.clone();
    this.step = step;
  }

  private static int[] lengths(float[][] rows) {
    return Arrays.stream(rows).mapToInt(row -> row.length).toArray();
  }

  /**
   * Proposals of packed signs. A row is −1, 1, and 0 where silent.
   *
   * @param step number of the step, from 0
   * @param workers id of the worker of each row, strictly increasing
   * @param rows at least one, all of d signs
   */
  public static Proposals ofSigns(long step, int[] workers, SignRow[] rows) {
    return ofSigns(step, workers, rows, Proposals::unpacked);
  }

  /**
   * As above, with arrays of the caller's for rows that are asked for as floats.
   *
   * @param unpack gives a row as floats, which do not change while the proposals are in use; called
   *     once for a row at most, by one thread at a time, and works in that thread alone
   */
  public static Proposals ofSigns(
      long step, int[] workers, SignRow[] rows, Function<SignRow, float[]> unpack) {
    int[] lengths = Arrays.stream(rows).mapToInt(SignRow::dimension).toArray();
    return new Proposals(
        step, workers, new float[rows.length][], Optional.of(rows.clone()), unpack, lengths);
  }

  private static float[] unpacked(SignRow signs) {
    float[] row = new float[signs.dimension()];
    signs.unpack(row, 0, row.length);
    return row;
  }

  /**
   * Proposals that lie in one {@link RowSpace}.
   *
   * @param step number of the step, from 0
   * @param workers id of the worker of each row, strictly increasing
   * @param rows at least one, all of length d
   */
  public static Proposals ofRows(long step, int[] workers, Row[] rows) {
    if (Arrays.stream(rows).allMatch(row -> row.space().isHeap())) {
      return new Proposals(step, workers, Row.valuesOf(rows));
    }
    int[] lengths = Arrays.stream(rows).mapToInt(Row::dimension).toArray();
    Proposals proposals =
        new Proposals(
            step,
            workers,
            new float[rows.length][],
            Optional.empty(),
            Proposals::unpacked,
            lengths);
    proposals.resident = rows.clone();
    for (int i = 1; i < rows.length; i++) {
      checkArgument(rows[i].space() == rows[0].space(), "rows[%s]: expected one space", i);
    }
    return proposals;
  }

  /** Rows of workers 0, 1, 2, … at step 0. */
  public static Proposals of(float[]... rows) {
    return new Proposals(0, IntStream.range(0, rows.length).toArray(), rows);
  }

  /** Number of rows. */
  public int count() {
    return rows.length;
  }

  /** Length d of each row. */
  public int dimension() {
    return dimension;
  }

  /** Number of the step, from 0. */
  public long step() {
    return step;
  }

  /** Returns the memory that holds the rows. */
  public RowSpace space() {
    return resident == null ? RowSpace.heap() : resident[0].space();
  }

  /** Returns a row where it lies: not to be written to. */
  public Row handle(int i) {
    return resident == null ? Row.of(row(i)) : resident[i];
  }

  /** Returns all rows where they lie, in order. The array is a copy. */
  public Row[] handles() {
    Row[] handles = new Row[count()];
    Arrays.setAll(handles, this::handle);
    return handles;
  }

  /** A row as an array: not to be written to. A device's row is copied for it, once. */
  public float[] row(int i) {
    if (resident != null) {
      return clonesResident ? cloned(i) : resident[i].values();
    }
    return signs.isEmpty() ? rows[i] : unpacked(i);
  }

  private float[] cloned(int i) {
    synchronized (rows) {
      if (rows[i] == null) {
        rows[i] = resident[i].values().clone();
      }
      return rows[i];
    }
  }

  private float[] unpacked(int i) {
    synchronized (rows) {
      if (rows[i] == null) {
        // In this thread alone: nobody else's work while holding the lock
        rows[i] = unpack.apply(signs.orElseThrow()[i]);
      }
      return rows[i];
    }
  }

  /** All rows in order, themselves: not to be written to. The outer array is a copy. */
  public float[][] rows() {
    return IntStream.range(0, count()).mapToObj(this::row).toArray(float[][]::new);
  }

  /**
   * The rows as packed signs, themselves: not to be written to. The outer array is a copy. Empty if
   * the rows are floats.
   */
  public Optional<SignRow[]> signs() {
    return signs.map(SignRow[]::clone);
  }

  /** Other rows, floats, of the same workers at the same step, nothing excluded. */
  public Proposals withRows(float[][] others) {
    return new Proposals(step, workers, others).notingTo(notes);
  }

  /** As {@link #withRows}, for rows of any one space. */
  public Proposals withHandles(Row[] others) {
    return ofRows(step, workers, others).notingTo(notes);
  }

  /**
   * Returns these proposals with copies of their rows, for a checked plugin. It copies packed
   * signs.
   */
  @Internal
  public Proposals withCopies(long atStep, float[][] copies) {
    return new Proposals(
            atStep, workers, copies.clone(), signs.map(Proposals::copyOf), unpack, lengths(copies))
        .notingTo(new StepNotes());
  }

  /** As {@link #withCopies}, for a device's rows. They stay there until an array is asked for. */
  @Internal
  public Proposals copyingOnDemand(long atStep) {
    Proposals copy = ofRows(atStep, workers, handles()).notingTo(new StepNotes());
    copy.clonesResident = true;
    return copy;
  }

  private static SignRow[] copyOf(SignRow[] rows) {
    SignRow[] copies = new SignRow[rows.length];
    for (int i = 0; i < rows.length; i++) {
      copies[i] = new SignRow(rows[i].dimension());
      copies[i].copyFrom(rows[i]);
    }
    return copies;
  }

  /** Takes over what a plugin noted on {@link #withCopies}. */
  void adoptNotes(Proposals copy) {
    excluded.or(copy.excluded);
    outvoted.addAll(copy.outvoted);
    ofBundledRule = copy.ofBundledRule;
    ofOtherRule = copy.ofOtherRule;
    if (copy.notes instanceof StepNotes noted) {
      noted.moveTo(notes);
    }
  }

  /** Id of the worker whose row this is. */
  public int worker(int i) {
    return workers[i];
  }

  /** Notes that a row had no part in the result. */
  public void exclude(int i) {
    excluded.set(i);
  }

  /**
   * Notes that a row had no part in the result, since more others agree on another one.
   *
   * @param batch number of the batch that it is about
   * @param winner what they agree on
   */
  public void outvote(int i, int batch, float[] winner) {
    exclude(i);
    outvoted.add(Disagreement.of(workers[i], batch, Disagreement.Verdict.OUTVOTED, row(i), winner));
  }

  /** Rows that lost a vote, in no order. */
  public List<Disagreement> outvoted() {
    return ImmutableList.copyOf(outvoted);
  }

  /** Forgets what was excluded, for another rule on the same rows. */
  public void clearExcluded() {
    excluded.clear();
    outvoted.clear();
    ofBundledRule = Optional.empty();
    ofOtherRule = Optional.empty();
  }

  /** Ids of the workers whose rows were left out, increasing. */
  public int[] excludedWorkers() {
    return excluded.stream().map(i -> workers[i]).toArray();
  }

  /**
   * Check of a rule's output buffer.
   *
   * @throws IllegalArgumentException if its length is not d, or it is one of the rows
   */
  public void checkOutput(float[] out) {
    checkOutput(out, out.length, rows);
  }

  /** As {@link #checkOutput(float[])}. */
  public void checkOutput(Row out) {
    if (out.space().isHeap()) {
      checkOutput(out.values());
    } else {
      checkOutput(out, out.dimension(), resident == null ? rows : resident);
    }
  }

  /** As {@link #checkOutput(float[])}. */
  public void checkOutput(SignRow out) {
    checkOutput(out, out.dimension(), signs.orElseGet(() -> new SignRow[0]));
  }

  private void checkOutput(Object out, int length, Object[] taken) {
    if (length != dimension) {
      throw new IllegalArgumentException("out: expected length " + dimension + ", got " + length);
    }
    for (int i = 0; i < taken.length; i++) {
      if (taken[i] == out) {
        throw new IllegalArgumentException("out: must not be a row, is rows[" + i + "]");
      }
    }
  }

  /** Some of the rows, by rising number, with their workers and this step. */
  Proposals only(int... numbers) {
    return ofRows(
            step,
            IntStream.of(numbers).map(this::worker).toArray(),
            IntStream.of(numbers).mapToObj(this::handle).toArray(Row[]::new))
        .notingTo(notes)
        .madeOf(this, weights -> Influence.ofSome(count(), numbers, weights));
  }

  /**
   * Promises that only columns [from, to) of this array change while these proposals are aggregated
   * again and again. Rules then keep the other rows' norms and distances.
   */
  public void changesOnly(float[] row, int from, int to) {
    Objects.checkFromToIndex(from, to, dimension);
    change = Optional.of(new Change(row, from, to));
  }

  /** Columns [from, to) of an array, which may be several rows. */
  @SuppressWarnings("ArrayRecordComponent")
  record Change(float[] row, int from, int to) {}

  /** What {@link #changesOnly} has promised. */
  Optional<Change> change() {
    return change;
  }

  /** Makes a {@link DistanceRule} take these finite distances instead of those of the rows. */
  void assume(Distances distances) {
    assumed = Optional.of(distances);
  }

  Optional<Distances> assumed() {
    return assumed;
  }

  /** Has the rows' distances measured. */
  void measure(PairwiseDistances distances) {
    if (change.isEmpty()) {
      distances.reuse(known.get());
      distances.compute(rows());
    } else {
      distances.compute(rows(), this, change.get().row(), change.get().from(), change.get().to());
    }
  }

  /** As {@link #measure}, but distances that overflow a float stay infinite. */
  void measureInFloat(PairwiseDistances distances) {
    distances.reuse(known.get());
    distances.computeInFloat(rows());
  }

  /**
   * Offers distances between some of the rows, as for {@link PairwiseDistances#reuse}. Only a rule
   * that needs them asks.
   */
  public void offer(Supplier<Optional<PairwiseDistances>> measured) {
    known = measured;
  }

  /**
   * Records a number of this step, such as a threshold, for a run's report, plots and sweeps. The
   * trials of attacks and checks, skipped steps, and calls outside a run record nothing. Several
   * values for one name in a step are averaged. Thread-safe.
   *
   * @param name up to 200 letters, digits and {@code _ . / : -}; none of the last four comes first
   * @throws UserException for any other name
   */
  public void note(String name, double value) {
    StepNotes.checkName(name);
    notes.add(name, NoteSink.NO_WORKER, value);
  }

  /**
   * Records a number for each row's worker, such as a trust score, as {@link #note(String, double)}
   * does for the step. Behind a pre-aggregator that merges rows, only their mean is recorded.
   *
   * @param values one for each row; means and figures leave out those that are not finite
   * @throws UserException for an invalid name, or another number of values
   */
  public void note(String name, double[] values) {
    notes.addEach(name, workers, values);
  }

  /** Sends what {@link #note} records to a sink from now on, and returns this. */
  @Internal
  public Proposals notingTo(NoteSink sink) {
    notes = sink;
    return this;
  }

  /** Returns where {@link #note} sends its numbers. */
  @Internal
  public NoteSink noteSink() {
    return notes;
  }

  /**
   * Notes how much each row counts in the result, for a run's report. A rule need not call this.
   *
   * @param weights one for each row, up to a common factor
   * @throws IllegalArgumentException unless there is one for each row, finite and not negative
   */
  public void noteInfluence(double... weights) {
    if (weights.length != count()
        || !Arrays.stream(weights).allMatch(weight -> weight >= 0 && Double.isFinite(weight))) {
      throw new IllegalArgumentException(
          "weights: expected %d finite numbers of at least 0, got %s"
              .formatted(count(), Arrays.toString(weights)));
    }
    double[] copy = weights.clone();
    ofOtherRule = Optional.of(() -> copy);
  }

  /**
   * Each row's share of the weight in the result. The shares add up to 1, unless no row counted.
   * Under a coordinate-wise rule they are estimated from a sample of the columns.
   *
   * @param rule has aggregated these proposals, and nothing since
   * @return empty if the rule or one of its pre-aggregators defines no weights
   */
  public Optional<double[]> influence(Aggregator rule) {
    return notedBy(rule)
        .map(Influence::weights)
        .map(weights -> {
          double total = Arrays.stream(weights).sum();
          return Arrays.stream(weights).map(weight -> total > 0 ? weight / total : 0).toArray();
        });
  }

  /** Returns the factor by which clamping has lowered all shares of {@link #influence} together. */
  @Internal
  public double keptShare(Aggregator rule) {
    return notedBy(rule).map(Influence::keptShare).orElse(1.0);
  }

  /** A user's rule may call a bundled one on its way, whose weights are not those of the result. */
  private Optional<Influence> notedBy(Aggregator rule) {
    return rule.getClass().getPackage().equals(Proposals.class.getPackage())
        ? ofBundledRule
        : ofOtherRule;
  }

  /** Notes the weights of a bundled rule. */
  void weigh(Influence influence) {
    ofBundledRule = Optional.of(influence);
  }

  /** Notes the weights that a rule gave to rows made of these, if they can be traced back. */
  void weighThrough(Proposals seen, Aggregator rule) {
    Optional<Influence> traced = seen.notedBy(rule);
    Proposals stage = seen;
    while (stage != this && stage.origin.isPresent()) {
      Origin made = stage.origin.get();
      traced = traced.map(made.back());
      stage = made.source();
    }
    ofBundledRule = stage == this ? traced : Optional.empty();
  }

  /** Notes how weights of these rows become weights of the rows that they were made of. */
  Proposals madeOf(Proposals source, UnaryOperator<double[]> back) {
    return tracedTo(source, later -> later.through(back));
  }

  /** Notes how the whole influence of these rows becomes that of their source. */
  Proposals tracedTo(Proposals source, UnaryOperator<Influence> back) {
    origin = Optional.of(new Origin(source, back));
    return this;
  }

  private record Origin(Proposals source, UnaryOperator<Influence> back) {}
}
