package dev.garrison.data.tables.reading;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Arg;
import dev.garrison.core.UserException;
import dev.garrison.data.sources.SourceList;
import dev.garrison.data.sparse.TextHashing;
import dev.garrison.experiments.schema.TableLimits;
import dev.garrison.experiments.schema.Treatment.Method;
import dev.garrison.experiments.schema.Treatment.Totals;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * How a table's rows are split, and which inputs are made of its columns.
 *
 * @param split how test rows are chosen
 * @param splitBy the column whose groups stay together
 * @param calendar whether dates also give their weekday, month and hour
 * @param identifiers what becomes of columns that name their rows
 * @param mapping file that renames columns, replaces cells and converts units
 * @param isolated whether no row may decide how others are read, beyond the schema
 * @param sheet of a workbook
 * @param source the column that says who supplied each row
 * @param excludeSources the sources whose rows are left out
 * @param text the columns of free text
 * @param textBuckets the number of inputs that each of them becomes
 * @param notation whose cells decide how a source's cells are read
 * @param totals what becomes of rows that hold sums
 * @param ignoreCase whether classes that differ only in letter case are one
 * @param findings whether the reader acts on what it establishes
 * @param guesses whether they may remove anything
 * @param codes how numbers that may be placeholders or keys are treated
 */
public record TableOptions(
    @Arg(
            name = "split",
            help =
                "how test rows are chosen; hash goes by all of a row's cells; inputs keeps rows with equal inputs together; latest holds out the latest rows; blocks holds out neighbours from all over the file; unset: by a person's key, repeated rows, time or similar neighbours if the table has them, and otherwise so that an added row moves no other")
        Optional<Method> split,
    @Arg(
            name = "split-by",
            help =
                "column, such as a patient's number, whose equal cells keep their rows in one part, also in validation; under split:latest, the column with the time; unset: none")
        Optional<String> splitBy,
    @Arg(
            name = "calendar",
            value = "false",
            help = "whether dates also give their weekday, month and hour as categories")
        boolean calendar,
    @Arg(
            name = "identifiers",
            value = "keep",
            help =
                "drop leaves out columns that look like identifiers or have over 1000 different words")
        Identifiers identifiers,
    @Arg(
            name = "mapping",
            help = "JSON file that renames columns, replaces cells and converts units; unset: none")
        Optional<Path> mapping,
    @Arg(
            name = "isolated",
            value = "false",
            earlier = "true",
            help =
                "true infers no units, codes, marks of missing numbers or outliers from other rows, and fills no merged cells; private runs, ensembles, peers and initial weights without a schema choose it")
        boolean isolated,
    @Arg(
            name = "sheet",
            help =
                "of a workbook, by name or by position from 0 on; unset: the first that has the table")
        Optional<String> sheet,
    @Arg(
            name = "source",
            help =
                "column that says who supplied each row, and is no input unless category lists it; see --source; unset: none")
        Optional<String> source,
    @Arg(
            name = SourceList.ARGUMENT,
            help =
                "sources whose rows are left out, as a+b, with %2B for a plus sign and %2C for a comma; unset: none")
        Optional<String> excludeSources,
    @Arg(
            name = "text",
            help =
                "columns of free text, whose words are hashed; unset: none, unless identifiers:drop leaves no other input")
        Optional<String> text,
    @Arg(
            name = "text-buckets",
            min = 1,
            max = TableLimits.INPUTS,
            help = "inputs that each column of text becomes; unset: " + TextHashing.DEFAULT_BUCKETS)
        OptionalInt textBuckets,
    @Arg(
            name = "notation",
            value = "by-source",
            earlier = "whole-file",
            help =
                "whether each source or shard has its own decimal mark and date order, or, only in stored runs, all cells decide together")
        NotationScope notation,
    @Arg(
            name = "totals",
            value = "drop",
            help = "what becomes of rows that hold the sums of other rows")
        Totals totals,
    @Arg(
            name = "ignore-case",
            value = "false",
            help =
                "whether classes that differ only in letter case are one; spellings of yes and no always are")
        boolean ignoreCase,
    @Arg(
            name = "findings",
            value = "act",
            earlier = "ignore",
            help =
                "ignore, which only stored runs may have, reads a table's rows as they are, and splits them at random")
        Findings findings,
    @Arg(
            name = "guesses",
            value = "lossless",
            earlier = "lossy",
            help =
                "lossy, which only stored runs may have, lets guesses remove values, rows and columns, and takes the file's order for time")
        Guesses guesses,
    @Arg(
            name = "codes",
            value = "strict",
            earlier = "guessed",
            help =
                "guessed, which only stored runs may have, takes a number that lies apart and recurs for a placeholder, and accepts numbered keys as quantities")
        Codes codes) {
  /** How numbers that may be placeholders or keys are treated. */
  public enum Codes {
    STRICT,
    GUESSED
  }

  /** Whether a guess may remove anything. */
  public enum Guesses {
    LOSSLESS,
    LOSSY
  }

  /** Whether the reader acts on totals, placeholders, keys, time series and the label's codes. */
  public enum Findings {
    ACT,
    IGNORE
  }

  /** What becomes of columns that name their rows. */
  public enum Identifiers {
    KEEP,
    DROP
  }

  /** Whose cells decide how a source's cells are read. */
  public enum NotationScope {
    BY_SOURCE,
    WHOLE_FILE
  }

  /** Refuses a contradiction. */
  public TableOptions {
    if (splitBy.isPresent() && split.equals(Optional.of(Method.RANDOM))) {
      throw new UserException("csv: split-by splits by a hash; leave split:random out");
    }
    if (split.equals(Optional.of(Method.BLOCKS)) && (splitBy.isPresent() || isolated)) {
      throw new UserException(
          "csv: split:blocks goes by the order of all rows, so it does not go with split-by or isolated:true; leave one out");
    }
    if (excludeSources.isPresent() && source.isEmpty()) {
      throw new UserException(
          "csv: exclude-sources needs the sources' column; name it with --source");
    }
  }

  public boolean readsBySource() {
    return notation == NotationScope.BY_SOURCE;
  }

  public boolean acts() {
    return findings == Findings.ACT;
  }

  /** Returns false for the readings of earlier releases, which stored runs keep. */
  public boolean isLossless() {
    return acts() && guesses == Guesses.LOSSLESS;
  }

  /** Returns true for the readings of releases up to 0.10.0, which stored runs keep. */
  public boolean guessesCodes() {
    return !isLossless() || codes == Codes.GUESSED;
  }

  /** Whether some rows may decide that others are totals or hold placeholders. */
  public boolean comparesRows() {
    return acts() && !isolated;
  }

  public TableOptions withCalendar() {
    return with(split, splitBy, true, text);
  }

  public TableOptions withSplit(Optional<Method> method, Optional<String> column) {
    return with(method, column, calendar, text);
  }

  public TableOptions withText(String columns) {
    return with(split, splitBy, calendar, Optional.of(columns));
  }

  private TableOptions with(
      Optional<Method> method, Optional<String> column, boolean dateParts, Optional<String> texts) {
    return new TableOptions(
        method,
        column,
        dateParts,
        identifiers,
        mapping,
        isolated,
        sheet,
        source,
        excludeSources,
        texts,
        textBuckets,
        notation,
        totals,
        ignoreCase,
        findings,
        guesses,
        codes);
  }

  /** Returns the arguments that give this split, where other options lack them. */
  public ImmutableMap<String, String> argumentsBeyond(TableOptions given) {
    ImmutableMap.Builder<String, String> arguments = ImmutableMap.builder();
    text.filter(list -> given.text.isEmpty()).ifPresent(list -> arguments.put("text", list));
    splitBy
        .filter(name -> given.splitBy.isEmpty())
        .ifPresent(name -> arguments.put("split-by", name));
    split.ifPresent(method -> arguments.put("split", method.argument()));
    return arguments.buildOrThrow();
  }

  public boolean is(Method method) {
    return split.equals(Optional.of(method));
  }

  /** The column of {@code split-by}, unless it holds the time. */
  public Optional<String> groupedBy() {
    return splitBy.filter(name -> !is(Method.LATEST));
  }

  /** Whether the split needs a hash of each row's cells, or of its group. */
  public boolean hashes() {
    return groupedBy().isPresent() || is(Method.HASH);
  }

  /** Beside a test file, {@code split:inputs} and {@code split-by} still apply to validation. */
  public boolean choosesTestRows() {
    return split.isPresent() && !is(Method.INPUTS);
  }
}
