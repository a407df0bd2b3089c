package dev.garrison.data.tables;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.data.leaks.LeakReview;
import dev.garrison.data.notes.ReaderArgument;
import dev.garrison.data.tables.inference.KeyColumn;
import dev.garrison.data.tables.reading.TableOptions;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Treatment;
import dev.garrison.experiments.schema.Treatment.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.apache.logging.log4j.LogManager;

/**
 * Chooses a table's split where its arguments leave that open: by a person's key, by items, by time
 * or in blocks. A key that parts the rows of items, like that of a rater's page, gives way to them.
 * Each candidate is read anew, and only one is in memory at a time. Used once.
 */
final class SplitChoice {

  private final TableRequest request;
  private final TableOptions given;
  private final BiFunction<TableRequest, TableOptions, UnloggedTable> reader;

  /** The table that was read last, by its options. */
  private Map<TableOptions, UnloggedTable> last = Map.of();

  private record Split(TableOptions options, SplitOutline outline, List<String> reasons) {
    LeakReview review() {
      return outline.findings().review();
    }

    Split because(String reason) {
      return new Split(
          options, outline, ImmutableList.<String>builder().addAll(reasons).add(reason).build());
    }
  }

  SplitChoice(
      TableRequest request,
      TableOptions given,
      BiFunction<TableRequest, TableOptions, UnloggedTable> reader) {
    this.request = request;
    this.given = given;
    this.reader = reader;
  }

  /** Returns the table under the chosen split, from the reader's last call. */
  UnloggedTable table(Treatment recorded) {
    if (!given.acts()
        || given.split().isPresent()
        || request.testFile().equals(Optional.of(request.file()))) {
      return read(given);
    }
    Split split = asRecorded(recorded).orElseGet(this::choose);
    if (given.isLossless()
        && !given.isolated()
        && split.options().splitBy().isEmpty()
        && !split.options().is(Method.LATEST)) {
      refuseUnclearKey(split.outline());
      if (!given.guessesCodes() && request.testFile().isEmpty()) {
        split
            .review()
            .codes()
            .forEach(new Questions(split.outline().findings().notes())::askAboutCodes);
      }
    }
    return read(split.options()).withSplit(split.options().argumentsBeyond(given), split.reasons());
  }

  /** Asks about a key that stays an input. */
  private void refuseUnclearKey(SplitOutline table) {
    for (KeyColumn key : table.findings().keys()) {
      if (key.looksPersonal() && !isNamed(key) && table.hasInput(key.column())) {
        new Questions(table.findings().notes()).askAboutKey(key);
      }
    }
  }

  /** A name like distid says little by itself, but enough about a column that acts as a key. */
  private boolean isNamed(KeyColumn key) {
    return key.isNamed() || (given.isLossless() && key.column().matches("(?i).+id"));
  }

  private UnloggedTable read(TableOptions options) {
    if (!last.containsKey(options)) {
      last = Map.of();
      boolean listsText = !options.text().equals(given.text());
      TableRequest listed = listsText ? request.withText(options.text().orElseThrow()) : request;
      last = Map.of(options, reader.apply(listed, options));
    }
    return last.get(options);
  }

  private Optional<Split> attempt(TableOptions options, List<String> reasons) {
    try {
      return Optional.of(new Split(options, SplitOutline.of(read(options).table()), reasons));
    } catch (UserException e) {
      LogManager.getLogger().debug("this split is no choice", e);
      return Optional.empty();
    }
  }

  private Optional<Split> by(String column, TableOptions options, String why) {
    String reason = "a split by the column " + Escape.excerpt(column) + why;
    return attempt(options.withSplit(Optional.empty(), Optional.of(column)), List.of(reason));
  }

  private Optional<Split> asRecorded(Treatment recorded) {
    TableOptions options = given.withSplit(recorded.split().map(Method::of), recorded.splitBy());
    if (options.equals(given)
        || given.isolated()
        || given.splitBy().isPresent()
        || request.testFile().isPresent()) {
      return Optional.empty();
    }
    return attempt(options, List.of("the split that the schema records; split overrides it"));
  }

  private Split choose() {
    Split plain = new Split(given, SplitOutline.of(read(given).table()), List.of());
    if (given.isolated()) {
      // No source's rows may decide how another's are split, but a column's name may
      return given.source().isPresent() ? plain : byKey(plain).orElse(plain);
    } else if (given.splitBy().isPresent()) {
      return withCopies(plain);
    }
    Optional<Split> keyed = byKey(plain);
    if (keyed.isEmpty()) {
      return byItems(plain, List.of()).or(() -> byTime(plain)).orElseGet(() -> withCopies(plain));
    }
    Split byKey = withCopies(keyed.get());
    return itemsBeside(plain, keyed.get()).map(items -> settle(byKey, items)).orElse(byKey);
  }

  /** Beside a test file, split:random is refused. */
  private String undoing() {
    boolean undoes = request.testFile().isEmpty() && given.splitBy().isEmpty();
    return undoes ? "; split:random undoes this choice" : "";
  }

  /** The split takes the column from the inputs, which only its name justifies. */
  private Optional<Split> byKey(Split plain) {
    String why =
        ", which looks like the key of a person or device, so that none is among both training and test rows; it is no input, and split:random undoes this choice";
    return plain.outline().findings().keys().stream()
        .findFirst()
        .filter(key -> key.groups() >= KeyColumn.MIN_GROUPS)
        .filter(key -> isNamed(key) || !plain.outline().hasInput(key.column()))
        .flatMap(key -> by(key.column(), given, why));
  }

  /** Takes further keys, of which one may name the items. */
  private Optional<Split> byItems(Split plain, List<String> keys) {
    Optional<Split> split =
        plain.review().itemKey().flatMap(this::byItemKey).or(() -> byText(plain));
    for (String key : keys) {
      split = split.or(() -> byItemKey(key).filter(byItem -> byItem.outline().groupsMixSources()));
    }
    return split.map(this::withCopies);
  }

  private Optional<Split> byItemKey(String column) {
    String why = ", which numbers items that several sources describe; it is no input";
    return by(column, given, why + undoing());
  }

  private Optional<Split> byText(Split plain) {
    Optional<String> column = plain.review().repeatedText();
    if (column.isEmpty()) {
      return Optional.empty();
    }
    // Unless it is listed as text, the column of split-by is no input
    List<String> texts = Lists.transform(plain.outline().inputs().textColumns(), Column::name);
    boolean listed = request.schema().isPresent() || given.text().isPresent();
    String why = ", since its texts repeat, and a model would be scored on texts that it has seen";
    return by(
            column.get(), listed ? given : given.withText(String.join("+", texts)), why + undoing())
        .filter(split -> split.outline().hasTestSizeOf(plain.outline()));
  }

  /** The latest rows are no test if they repeat earlier ones, or if training lacks a class. */
  private Optional<Split> byTime(Split plain) {
    if (plain.review().timeOrder().isEmpty()) {
      return Optional.empty();
    }
    LeakReview.TimeOrder order = plain.review().timeOrder().get();
    String since = ", since " + order.finding() + undoing();
    Optional<Split> split = Optional.empty();
    if (order.isTime() || !given.isLossless()) {
      split =
          attempt(
                  given.withSplit(Optional.of(Method.LATEST), order.column()),
                  List.of("a split that tests on the latest rows" + since))
              .filter(latest -> latest.outline().labelsVary())
              .filter(latest -> latest.outline().trainsEveryClass() || !given.isLossless());
    }
    if (split.isEmpty() && given.isLossless()) {
      split =
          attempt(
              given.withSplit(Optional.of(Method.BLOCKS), Optional.empty()),
              List.of("a split that tests on blocks of rows from all over the file" + since));
    }
    return split.filter(found -> !found.review().partsCopies());
  }

  /** Keeps each row's copies on one side, if rows repeat. */
  private Split withCopies(Split split) {
    // Raters' answers repeat the inputs but not the label. A column says what an item is
    boolean unnamedItems = split.review().repeatsInputs() && split.options().splitBy().isEmpty();
    if (!split.review().partsCopies() && !unnamedItems) {
      return split;
    }
    String reason =
        "a split that keeps rows with equal inputs together, since rows repeat more often than chance explains, and a model would be scored on rows that it has seen";
    return byInputs(split).map(both -> both.because(reason + undoing())).orElse(split);
  }

  private Optional<Split> byInputs(Split split) {
    TableOptions options = split.options();
    return attempt(
            options.withSplit(Optional.of(Method.INPUTS), options.splitBy()), split.reasons())
        .filter(both -> both.outline().hasTestSizeOf(split.outline()));
  }

  /** Returns the split by items of a table that has a key, if it has items too. */
  private Optional<Split> itemsBeside(Split plain, Split keyed) {
    String key = keyed.options().splitBy().orElseThrow();
    List<String> otherKeys =
        plain.outline().findings().keys().stream()
            .filter(other -> given.source().isPresent() && other.isNamed())
            .map(KeyColumn::column)
            .filter(column -> !column.equals(key))
            .toList();
    if (!keyed.review().repeatsItems()
        && plain.review().itemKey().isEmpty()
        && otherKeys.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(byItems(plain, otherKeys).orElseGet(() -> withCopies(plain)))
        .filter(split -> !split.reasons().isEmpty());
  }

  private Split settle(Split byKey, Split byItems) {
    Map<Long, Long> items = byItems.outline().groupsByLine();
    if (keepsWhole(byKey, items)) {
      return byKey;
    }
    String key = Escape.excerpt(byKey.options().splitBy().orElseThrow());
    Multiset<Long> sizes = HashMultiset.create(items.values());
    // Where few rows repeat, the key is more likely a patient's than a page's
    if (2 * sizes.stream().filter(item -> sizes.count(item) > 1).count() <= sizes.size()) {
      Optional<Split> both = byInputs(byKey).filter(split -> keepsWhole(split, items));
      if (both.isPresent()) {
        return both.get()
            .because(
                "a split that also keeps rows with equal inputs together, since they repeat under several values of "
                    + key);
      } else if (given.source().isEmpty()) {
        return byKey.because(
            "no split by the inputs or texts that some rows repeat, since it would part the rows of %s; the scores may be too good for such rows"
                .formatted(key));
      }
    }
    return byItems.because(
        "no split by the key %s, since it would part the rows of one item; it is no input, and %s undoes this choice"
            .formatted(key, ReaderArgument.of("split-by", key)));
  }

  /** Returns whether the rows of each item are in one group of a split. */
  private static boolean keepsWhole(Split split, Map<Long, Long> items) {
    SetMultimap<Long, Long> groupsOfItem = HashMultimap.create();
    for (Map.Entry<Long, Long> row : split.outline().groupsByLine().entrySet()) {
      // Each split leaves out the outliers among its own training rows
      if (items.containsKey(row.getKey())) {
        groupsOfItem.put(items.get(row.getKey()), row.getValue());
      }
    }
    return groupsOfItem.size() == groupsOfItem.keySet().size();
  }
}
