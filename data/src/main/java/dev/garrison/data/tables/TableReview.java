package dev.garrison.data.tables;

import com.google.common.collect.Lists;
import com.google.common.primitives.ImmutableLongArray;
import dev.garrison.core.text.Escape;
import dev.garrison.data.cells.TimeNames;
import dev.garrison.data.leaks.LeakReview;
import dev.garrison.data.leaks.NumberedCodes;
import dev.garrison.data.leaks.RawColumn;
import dev.garrison.data.leaks.RawTable;
import dev.garrison.data.leaks.TimeColumn;
import dev.garrison.data.notes.ReaderArgument;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.data.tables.inference.ColumnSurvey;
import dev.garrison.data.tables.inference.Inference;
import dev.garrison.data.tables.inference.KeyColumn;
import dev.garrison.data.tables.inference.Summarizer;
import dev.garrison.data.tables.inference.TableSummary;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.KeyName;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.TableOptions;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.data.tables.reading.Words;
import dev.garrison.experiments.schema.Treatment;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;

/**
 * The checks of one table's rows, for training, summaries, shards, sites and Spark alike. It keeps
 * what they find, and tells the notes. Not thread-safe.
 */
final class TableReview {
  private final TableRequest request;
  private final TableOptions options;
  private final Notes notes;
  private final Questions questions;
  private final LeakReview leaks;
  private List<KeyColumn> keys = List.of();

  /** The lines of totals that stay among the rows. */
  private final Set<Long> totals = new HashSet<>();

  TableReview(TableRequest request, TableOptions options, Questions questions) {
    this.questions = questions;
    this.request = request;
    this.options = options;
    notes = questions.notes();
    leaks = new LeakReview(notes, options.split(), options.splitBy());
  }

  /** Returns the lines of totals that a reading has to pass over. See {@link TotalLines#find}. */
  Set<Long> totalLines(
      Supplier<TableFile> opener, Function<TableFile, Fields> columns, Notes told) {
    boolean skips = options.comparesRows() && options.totals() != Treatment.Totals.KEEP;
    return skips ? TotalLines.find(opener, columns, options.isLossless(), told) : Set.of();
  }

  /**
   * Records the keys that repeat, and warns that a split which ignores the first flatters the
   * model.
   */
  void ofKeys(List<KeyColumn> found, boolean sharded) {
    keys = found.stream().filter(KeyColumn::repeats).toList();
    if (keys.isEmpty()) {
      return;
    }
    KeyColumn key = keys.getFirst();
    notes.doubt(
        "column %s looks like the key of a person or device (%d values in %d rows), and the scores are too good if one is among both training and test rows; %s%s"
            .formatted(
                Escape.excerpt(key.column()),
                key.groups(),
                key.rows(),
                key.name() == KeyName.NONE
                    ? "if it holds ordinary codes, say %s, and if it is a key, "
                        .formatted(ReaderArgument.of("category", key.column()))
                    : "",
                sharded
                    ? "test on a file that has other values of it than the training rows"
                    : "keep their rows together with "
                        + ReaderArgument.of("split-by", key.column())
                        + leaks.inPlaceOfSplitForGroups()));
  }

  /** Starts on a file's rows with their totals, which stay unless they are droppable. */
  Cleaning clean(TableFile file, Fields fields, Rows rows, Treatment recorded, boolean droppable) {
    return new Cleaning(file, request, options, questions, recorded, fields, rows)
        .ofTotals(droppable, totals);
  }

  /** Asks for the task if a label of numbers may hold codes, and warns if it may hold classes. */
  void ofLabel(Cleaning cleaned, Inference inference) {
    Fields fields = cleaned.fields();
    Field label = fields.label();
    ofClasses(cleaned.file(), label);
    if (label.kind() != Kind.NUMBER || request.classes().isPresent() || !label.isGuessed()) {
      return;
    }
    ColumnSurvey survey = inference.surveyOf(label);
    double[] values = cleaned.rows().present(fields.inputs().size());
    long different = DoubleStream.of(values).distinct().count();
    boolean recur =
        2 * different <= values.length
            && DoubleStream.of(values).allMatch(value -> value == Math.rint(value));
    boolean codes =
        recur
            && (survey.holdsNumericCodes()
                || KeyName.of(label.name()).mayBeCode()
                || (!TimeNames.countsTime(label.name())
                    && NumberedCodes.inLabel(raw(fields, cleaned.rows(), notes))));
    if (codes && options.acts()) {
      throw label.refusal(
          "%s: its %d different numbers look like codes; say task:classification if they are classes, or task:regression if they are amounts",
          different);
    } else if (survey.holdsNumericCodes() || survey.holdsLiteralWords()) {
      label.warn(
          "%s: its %d different values are read as quantities, so this is a regression; if they are classes, say task:classification, and otherwise task:regression",
          different);
    }
  }

  /** Asks whether classes that differ only in letter case are one. */
  private void ofClasses(TableFile file, Field label) {
    // A program lists every column of strings
    boolean listed =
        questions.accepted().isEmpty()
            && request.listed(Kind.CATEGORY, file.names()).contains(label.position());
    if (options.isLossless() && !listed) {
      for (List<String> same :
          Words.alikeGroups(label.vocabulary().words(), name -> name.toLowerCase(Locale.ROOT))) {
        questions.ask(
            label.name(),
            "%s: %s and %s differ only in case"
                .formatted(label, Escape.quoted(same.get(0)), Escape.quoted(same.get(1))),
            "say %s if they are different classes, or ignore-case:true if they are one"
                .formatted(label.argument(Kind.CATEGORY)),
            "spell them alike if they are one class");
      }
    }
  }

  /** Comes before {@link #ofColumns}. */
  void ofSplit(Fields fields, Rows rows, HeldOut division, List<TimeColumn> times) {
    leaks.checkSplit(
        raw(fields, rows, notes),
        division,
        rows.keys(),
        times,
        !keys.isEmpty(),
        options.isLossless());
  }

  TableSummary summary(Cleaning cleaned, int minCount) {
    ofUnsplit(cleaned);
    return Summarizer.of(
        cleaned.file(), cleaned.fields(), cleaned.rows().values(), request, minCount);
  }

  /** Checks rows that no split parts, such as those of a summary or of a sample of shards. */
  void ofUnsplit(Cleaning cleaned) {
    ofColumns(cleaned.fields(), cleaned.rows());
    ofOutliers(cleaned.fields(), cleaned.rows(), false);
  }

  void ofColumns(Fields fields, Rows rows) {
    RawTable table = raw(fields, rows, notes);
    leaks.checkColumns(table, keys.stream().findFirst().map(KeyColumn::column));
    ImmutableLongArray groups =
        options.groupedBy().isPresent() ? rows.keys() : ImmutableLongArray.of();
    leaks.checkItems(table, groups, rows.sources());
  }

  /** Asks about the columns of numbers in which {@link #ofColumns} has found codes or keys. */
  void askAboutCodes() {
    leaks.codes().forEach(questions::askAboutCodes);
  }

  /** Warns of outliers. A stored run's reading may leave out their rows, and gets the others. */
  Rows ofOutliers(Fields fields, Rows rows, boolean drops) {
    BitSet dropped = new BitSet();
    for (Outliers found : Outliers.find(fields, rows)) {
      Field field = found.field();
      // A placeholder or a total has its own warning, with a better remedy
      boolean explained =
          field.suspects().containsAll(found.values())
              || found.rows().stream().allMatch(row -> totals.contains(rows.lines().get(row)));
      found.rows().or(dropped);
      if (drops && field.isGuessed() && Outliers.canSpare(found.rows(), rows, fields)) {
        dropped = found.rows();
        notes.warnOfColumn(field.name(), "%s; such rows are not trained on", found.evidence());
      } else if (!explained) {
        notes.warnOfColumn(
            field.name(),
            "%s; one such cell can spoil a model or its score, so correct it if it is mistyped",
            found.evidence());
      }
    }
    return dropped.isEmpty() ? rows : rows.only(HeldOut.exactly(rows.size(), dropped).kept());
  }

  /** Warns of placeholders in rows that cannot change how a model reads them. */
  static void ofFixedRows(Fields fields, Rows rows, Notes notes, Treatment recorded) {
    for (Placeholders.Found found : Placeholders.find(fields, rows, false, false)) {
      if (!recorded.keepsAll(found.field().name())) {
        found.warn(fields, notes);
      }
    }
  }

  void ofTestFile(Fields fields, Rows train, Rows test) {
    leaks.checkTestFile(raw(fields, train, notes), test.values());
  }

  TableFindings findings(Optional<String> timeColumn) {
    return new TableFindings(notes, leaks, keys, timeColumn);
  }

  static RawTable raw(Fields fields, Rows rows, Notes notes) {
    List<Field> texts = fields.all().stream().filter(field -> field.kind() == Kind.TEXT).toList();
    IntFunction<RawColumn> column =
        k -> {
          int text = texts.indexOf(fields.all().get(k));
          return new RawColumn(
              fields.all().get(k),
              k,
              text < 0 ? List.of() : Lists.transform(rows.sparse(), cells -> cells.get(text)));
        };
    return new RawTable(
        rows.values(),
        rows.lines(),
        fields.ownInputs(notes).mapToObj(column).toList(),
        column.apply(fields.inputs().size()));
  }
}
