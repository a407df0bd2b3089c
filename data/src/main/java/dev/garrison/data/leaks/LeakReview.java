package dev.garrison.data.leaks;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.primitives.ImmutableLongArray;
import dev.garrison.core.text.Escape;
import dev.garrison.data.notes.ReaderArgument;
import dev.garrison.data.notes.TableNote;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.schema.Treatment.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Runs the checks on one table, and keeps what they find. It never changes a row. One thread. */
public final class LeakReview {
  /**
   * A reason to test on the latest rows, or on blocks of neighbours.
   *
   * @param column for {@code split-by}; empty if {@code split:latest} finds the order by itself
   * @param finding a clause that says what shows the order
   * @param isTime whether a column of time shows it, and not only the file
   */
  public record TimeOrder(Optional<String> column, String finding, boolean isTime) {}

  private final Notes notes;
  private final Optional<Method> split;
  private final Optional<String> splitBy;

  /** The columns that have a warning already, or by which the rows are split. */
  private final Set<String> explained = new HashSet<>();

  private boolean partsCopies;
  private boolean repeatsInputs;
  private Optional<String> itemKey = Optional.empty();
  private Optional<String> repeatedText = Optional.empty();
  private Optional<TimeOrder> timeOrder = Optional.empty();
  private List<NumberedCodes> codes = List.of();

  /** Has found nothing yet, and will tell the notes what it finds. */
  public LeakReview(Notes notes, Optional<Method> split, Optional<String> splitBy) {
    this.split = split;
    this.splitBy = splitBy;
    this.notes = notes;
  }

  /**
   * Checks that the test rows are independent of the training rows. Comes before {@link
   * #checkColumns}.
   *
   * @param hasKey whether the reader has warned of a person's key, which explains similar rows
   * @param bySeries whether to look for a time that starts anew in each series
   */
  public void checkSplit(
      RawTable table,
      HeldOut division,
      ImmutableLongArray keys,
      List<TimeColumn> times,
      boolean hasKey,
      boolean bySeries) {
    int[] train = division.kept();
    int[] test = division.held();
    RepeatedRows.in(table).ifPresent(repeats -> checkCopies(repeats, train, test));
    if (is(Method.LATEST)) {
      times.forEach(time -> explained.add(time.name()));
    } else if (table.size() >= SerialCorrelation.LEAST_ROWS) {
      checkTime(table, keys, test, times, hasKey, bySeries);
    }
    if (!hasKey && !partsCopies) {
      GroupColumns.doubt(table)

          // Neighbours in time are near copies too
          .or(() -> timeOrder.isPresent() ? Optional.empty() : NearCopies.doubt(table, train, test))
          .ifPresent(doubt -> notes.doubt(doubt + inPlaceOfSplitForGroups()));
    }
  }

  private void checkCopies(RepeatedRows repeats, int[] train, int[] test) {
    int leaked = repeats.leaked(train, test);
    if (leaked > 0) {
      partsCopies = true;
      notes.doubt(
          "%d of %d rows repeat another row's inputs and label, and %d of the %d test rows are copies of training rows, so the scores are too good; %s"
              .formatted(
                  repeats.count(),
                  repeats.hashes().length,
                  leaked,
                  test.length,
                  is(Method.LATEST)
                      ? "delete the copies"
                      : "keep copies together with split:inputs"
                          + inPlaceOfSplit(Optional.empty())));
    }
  }

  private void checkTime(
      RawTable table,
      ImmutableLongArray keys,
      int[] test,
      List<TimeColumn> times,
      boolean hasKey,
      boolean bySeries) {
    long[] units =
        splitBy.isPresent() ? keys.toArray() : RepeatedRows.hashes(table, table.inputs());
    SerialCorrelation labels = new SerialCorrelation(table, row -> units[row]);
    Optional<TimeColumn> usual = TimeColumn.usual(times);
    Optional<TimeColumn> time =
        times.stream()
            .filter(column -> column.ordersRows(times.size() == 1) && labels.along(column))
            .findFirst();
    Supplier<Boolean> alongFile = Suppliers.memoize(() -> splitBy.isEmpty() && labels.alongFile());
    if (time.isEmpty() && bySeries) {
      time = TimeColumn.ofSeries(times, table).filter(_ -> alongFile.get());
    }
    if (time.isPresent()) {
      explained.add(time.get().name());
      Optional<String> column = time.equals(usual) ? Optional.empty() : time.map(TimeColumn::name);
      String finding =
          "rows that are close in time, by column %s, have similar labels"
              .formatted(Escape.excerpt(time.get().name()));
      advise(
          new TimeOrder(column, finding, true),
          "if the model is to predict later rows, test on the latest ones with split:latest"
              + column.map(name -> " and " + ReaderArgument.of("split-by", name)).orElse(""));
    } else if (!hasKey
        && times.stream().noneMatch(column -> column.dates() || column.isSorted())
        && alongFile.get()) {
      if (!is(Method.BLOCKS)) {
        advise(
            new TimeOrder(
                Optional.empty(), "neighbouring rows have similar inputs and labels", false),
            "if they form groups, give split-by their column, and otherwise say split:blocks, or if they are in time order, split:latest");
      } else if (labels.acrossBlocks(test)) {
        advise(
            new TimeOrder(
                Optional.empty(), "the test rows are like the training rows around them", false),
            "if they form groups and new rows will come from others, give split-by their column, or if they are in time order, say split:latest");
      }
    }
  }

  private void advise(TimeOrder order, String remedy) {
    String replaced = inPlaceOfSplit(splitBy);
    notes.doubt(order.finding() + ", so the scores may be too good; " + remedy + replaced);
    timeOrder = Optional.of(order);
  }

  /**
   * Checks a test file for copies of training rows.
   *
   * @param train its words are numbered as in the test rows
   */
  public void checkTestFile(RawTable train, List<double[]> test) {
    partsCopies = RepeatedRows.in(train).isPresent();
    RawTable both =
        new RawTable(
            ImmutableList.copyOf(Iterables.concat(train.rows(), test)),
            train.lines(),
            train.inputs(),
            train.label());
    int[] trained = IntStream.range(0, train.size()).toArray();
    int[] tested = IntStream.range(train.size(), both.size()).toArray();
    int leaked = RepeatedRows.in(both).map(repeats -> repeats.leaked(trained, tested)).orElse(0);
    if (leaked > 0) {
      notes.doubt(
          "%d of the test file's %d rows repeat a training row's inputs and label, so the scores are too good; delete them from one of the files"
              .formatted(leaked, test.size()));
    }
  }

  /**
   * Checks what needs no split.
   *
   * @param key the column that looks like a person's key, and has that warning already
   */
  public void checkColumns(RawTable table, Optional<String> key) {
    splitBy.ifPresent(explained::add);
    codes = NumberedCodes.in(table, explained);
    key.ifPresent(explained::add);
    LabelLeaks.warnings(table, explained).forEach(notes::add);
    for (NumberedCodes found : codes) {
      if (!explained.contains(found.column().name())) {
        notes.add(found.warning().followedBy(inPlaceOfSplitForGroups()));
      }
    }
  }

  /**
   * Checks for items that several rows describe.
   *
   * @param groups each row's value of {@code split-by}; empty without that argument
   */
  public void checkItems(RawTable table, ImmutableLongArray groups, Optional<RowSources> sources) {
    repeatsInputs = RepeatedRows.in(table, table.inputs()).isPresent();
    Optional<RawColumn> text = RepeatedItems.text(table);
    repeatedText = text.map(RawColumn::name);
    if (text.isPresent()) {
      List<int[]> items =
          RepeatedItems.group(table.size(), row -> RepeatedItems.bits(table, row, text.get()));
      RepeatedItems.warnings(table, items).forEach(notes::add);
    } else if (!groups.isEmpty() && sources.isPresent()) {
      List<int[]> items = RepeatedItems.group(table.size(), groups::get);
      List<TableNote> differing = RepeatedItems.warnings(table, items);
      // One source's visits of a patient are no answers, nor are rows that share no input
      if (RepeatedItems.differsWithin(items, sources.get()::sourceOf)
          && differing.size() < table.inputs().size()) {
        differing.forEach(notes::add);
      }
    } else if (sources.isPresent()) {
      Optional<RawColumn> key = RepeatedItems.key(table, sources.get());
      itemKey = key.map(RawColumn::name);
      key.ifPresent(column ->
          notes.doubt(
              "%s seems to number items that several sources describe, so a model may be scored on items that it has seen; keep them together with %s%s"
                  .formatted(column.field(), column.splitBy(), inPlaceOfSplitForGroups())));
    }
  }

  /** Returns whether rows repeat each other's inputs more often than chance explains. */
  public boolean repeatsInputs() {
    return repeatsInputs;
  }

  /** Returns whether inputs or texts repeat, so that several rows seem to describe one item. */
  public boolean repeatsItems() {
    return repeatsInputs || repeatedText.isPresent();
  }

  /** Returns a column that numbers the items of several sources, if the split ignores it. */
  public Optional<String> itemKey() {
    return itemKey;
  }

  /** Returns a column of text whose cells repeat in many rows, as when several raters label it. */
  public Optional<String> repeatedText() {
    return repeatedText;
  }

  /** Whether repeated rows are on both sides of the test split, or of a split for validation. */
  public boolean partsCopies() {
    return partsCopies;
  }

  /** Empty unless neighbours in time are alike, and the split ignores that. */
  public Optional<TimeOrder> timeOrder() {
    return timeOrder;
  }

  /** The columns of numbers that act as categories, and may be keys. */
  public List<NumberedCodes> codes() {
    return codes.stream().filter(NumberedCodes::mayBeKey).toList();
  }

  /** Ends a remedy that gives {@code split-by} a column of groups. */
  public String inPlaceOfSplitForGroups() {
    return is(Method.LATEST) || is(Method.RANDOM) || is(Method.BLOCKS)
        ? inPlaceOfSplit(splitBy)
        : "";
  }

  /** Ends a remedy that replaces the argument {@code split}, and perhaps this column. */
  private String inPlaceOfSplit(Optional<String> column) {
    List<String> given = new ArrayList<>();
    split.ifPresent(method -> given.add("split:" + method.argument()));
    column.ifPresent(name -> given.add(ReaderArgument.of("split-by", name)));
    return given.isEmpty() ? "" : ", in place of " + String.join(" and ", given);
  }

  private boolean is(Method method) {
    return split.equals(Optional.of(method));
  }
}
