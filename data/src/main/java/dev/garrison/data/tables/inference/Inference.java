package dev.garrison.data.tables.inference;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.SetMultimap;
import dev.garrison.core.text.Escape;
import dev.garrison.data.cells.DurationCell;
import dev.garrison.data.cells.DurationUnit;
import dev.garrison.data.cells.TimeNames;
import dev.garrison.data.notes.ListArgument;
import dev.garrison.data.notes.ReaderArgument;
import dev.garrison.data.sparse.TextHashing;
import dev.garrison.data.tables.reading.ColumnNames;
import dev.garrison.data.tables.reading.DatePart;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.KeyName;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Measures;
import dev.garrison.data.tables.reading.MissingValues;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.Numbers;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.RowCount;
import dev.garrison.data.tables.reading.SourceColumn;
import dev.garrison.data.tables.reading.SourceNotation;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.TableOptions;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.data.tables.reading.ValueParser;
import dev.garrison.data.tables.reading.Vocabulary;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Notation;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.experiments.schema.TableLimits;
import dev.garrison.experiments.schema.Treatment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Goes through a table without a schema, and decides what becomes of each column. */
public final class Inference {
  public static final String NO_DATES = "no input column holds dates, so calendar:true is ignored";

  private static final Pattern INDEX =
      Pattern.compile(
          "(?i)index|idx|id|level_0|row[ _.]?(id|num|number|names?)?|#|no\\.?|nr\\.?|\\.\\.\\.1");

  static final ImmutableSet<String> ANSWERS =
      ImmutableSet.of("yes", "no", "ja", "nein", "oui", "non", "si", "sí");

  private static final int FIRST_YEAR = 1500;
  private static final int LAST_YEAR = 2200;

  /** With fewer rows, a column may count them by chance. */
  private static final int ENOUGH = 20;

  /** With fewer different values, a column of recurring phrases holds categories. */
  private static final int MIN_PROSE_VALUES = 100;

  /** Fewer missing cells teach a model nothing. */
  public static final int MARKED_FROM = 5;

  private final TableFile file;
  private final TableRequest request;
  private final TableOptions options;
  private final ColumnNames names;
  private final Notes notes;
  private final MissingValues missing;
  private final List<ColumnSurvey> surveys;
  private final Map<Integer, Kind> declared = new HashMap<>();

  /** Hashes of each column's different words, up to the limit, where identifiers are dropped. */
  private final SetMultimap<Integer, Integer> words = HashMultimap.create();

  /** Columns of amounts or dates, in which a minority of the sources may have unreadable cells. */
  private final Set<Integer> tolerant = new HashSet<>();

  private final Optional<SourceColumn> source;
  private Optional<SourceVote> vote = Optional.empty();
  private Optional<Predicate<Row>> strayLabels = Optional.empty();
  private final Map<Integer, WordFlood> floods = new HashMap<>();

  /** Hashes of the words that count, for each column that a few sources flood. */
  private final Map<Integer, Set<Integer>> categories = new HashMap<>();

  private List<KeyColumn> ignoredKeys = List.of();

  /** Whether a column that counts the rows would give the label away, or mean nothing elsewhere. */
  private boolean dropsCounters;

  private long rows;
  private final boolean summarizes;
  private boolean sharded;
  private ShardOrigin origin = ShardOrigin.FILES;

  /** Takes whether the fields are for a summary, which has no marks of missing numbers. */
  public Inference(TableFile file, TableRequest request, TableOptions options, boolean summarizes) {
    this.summarizes = summarizes;
    this.options = options;
    this.file = file;
    this.request = request;
    names = file.names();
    notes = file.notes();
    source = SourceColumn.of(file, options, row -> false);
    missing =
        new MissingValues(
            request.missingValues().map(file::vocabulary),
            file.format().literal(),
            !options.isolated());
    surveys =
        IntStream.range(0, names.size())
            .mapToObj(k -> new ColumnSurvey(file, k, missing.inNumbers()))
            .toList();
  }

  /** Finds the fields of a sample of shards. */
  public Inference ofShards(ShardOrigin origin) {
    sharded = true;
    this.origin = origin;
    return this;
  }

  /** Reads the file to its end. */
  public Fields fields() {
    if (names.size() < 2) {
      throw notes.refusal(
          "line 1 has one cell, at least 2 are needed; if another sign stands between cells, say so with separator:comma, semicolon or tab");
    }
    // A misspelt name is refused before a long file is read
    int likelyLabel = resolve(names.size() - 1);
    IntStream.range(0, names.size()).forEach(this::allowUnits);
    KeySearch search =
        new KeySearch(
            file,
            likelyLabel,
            IntStream.range(0, names.size())
                .filter(k -> !isSource(k))
                .filter(k -> declared.get(k) == Kind.DROP || isUndecided(k)));
    vote = source.map(column -> new SourceVote(column.position(), likelyLabel));
    survey(search);
    int label = resolve(IntStream.range(0, names.size()).filter(k -> !isSpare(k)).max().orElse(0));
    names.repeats().forEach((second, first) -> checkRepeat(first, second, label));
    vote.ifPresent(votes -> follow(votes, label));
    floods.remove(label);
    floods.forEach(this::outvoteFlood);
    dropsCounters =
        options.isLossless()
            && rows >= ENOUGH
            && surveys.stream().anyMatch(ColumnSurvey::countsRows)
            && (summarizes
                || options.isolated()
                || search.isSortedByLabel(surveys.get(label).holdsClasses()));
    findProse(label);
    treatKeys(search, label);
    file.checkFlat(
        IntStream.range(0, names.size())
            .filter(k -> k != label && !declared.containsKey(k))
            .toArray());
    List<Field> all = new ArrayList<>();
    ImmutableList.Builder<String> ignored = ImmutableList.builder();
    for (int k = 0; k < names.size(); k++) {
      if (k != label) {
        Kind kind = declared.containsKey(k) ? declared.get(k) : guess(k);
        if (kind == Kind.DROP) {
          ignored.add(names.get(k));
        } else {
          all.add(field(k, kind, false));
        }
      }
    }
    if (options.textBuckets().isPresent() && !declared.containsValue(Kind.TEXT)) {
      notes.info("no input column holds text, so text-buckets is ignored");
    }
    if (options.calendar()) {
      all.addAll(dateParts(all));
    }
    if (!options.isolated() && request.missing() == TableInputs.Missing.MEAN && !summarizes) {
      all.addAll(marks(all));
    }
    all.add(field(label, labelKind(label), true));
    all.forEach(field -> field.setGuessed(!declared.containsKey(field.position())));
    Fields fields = new Fields(all, ignored.build());
    ValueParser.confer(fields.parsers(), Notation.USUAL);
    // A minority of the sources may have unreadable amounts and dates, which count as missing
    fields.tolerate(tolerant, (file.sources().count() - 1) / 2);
    return fields;
  }

  /** Notes the columns of prose, and reads them as text if the table has no other input. */
  private void findProse(int label) {
    if (options.identifiers() != TableOptions.Identifiers.DROP) {
      return;
    }
    Map<Boolean, List<Integer>> byProse =
        IntStream.range(0, names.size())
            .filter(k -> k != label && declared.get(k) != Kind.DROP && !isSource(k))
            .boxed()
            .collect(Collectors.partitioningBy(this::isProse));
    byProse.get(true).forEach(k -> notes.prose().add(names.get(k)));
    if (byProse.values().stream().flatMap(List::stream).allMatch(this::isUnusable)) {
      for (int k : byProse.get(true)) {
        declared.put(k, Kind.TEXT);
        notes.info("column " + names.get(k) + " is read as text, since there is no other input");
      }
    }
  }

  private boolean isSource(int k) {
    return source.isPresent() && source.get().position() == k;
  }

  private boolean isProse(int k) {
    return options.text().isEmpty()
        && !declared.containsKey(k)
        && surveys.get(k).holdsProse()
        && (isIdentifier(k) || words.get(k).size() >= MIN_PROSE_VALUES);
  }

  private boolean isUnusable(int k) {
    return !declared.containsKey(k) && (isIdentifier(k) || isIndex(k) || surveys.get(k).isEmpty());
  }

  private void follow(SourceVote votes, int label) {
    int ofSources = source.orElseThrow().position();
    if (declared.get(ofSources) != Kind.CATEGORY) {
      notes.leaveOut(names.get(ofSources), "the rows' source");
    }
    for (int k = 0; k < names.size(); k++) {
      int column = k;
      if (!declared.containsKey(k) && (k != label || request.classes().isEmpty())) {
        votes.overrule(k, surveys.get(k)).ifPresent(kind -> declared.put(column, kind));
        if (options.readsBySource() && k != label && file.statedKind(k).isEmpty()) {
          votes
              .overruleQuantity(k, declared.getOrDefault(k, kind(k)))
              .ifPresent(kind -> declared.put(column, kind));
        }
      }
    }
    if (!declared.containsKey(label)
        && request.classes().isEmpty()
        && !surveys.get(label).holdsClasses()) {
      strayLabels = votes.strayLabels();
    }
  }

  /** Keeps a column that only a few sources' words make look like an identifier. */
  private void outvoteFlood(int k, WordFlood flood) {
    if (declared.containsKey(k)
        || surveys.get(k).kind() != Kind.CATEGORY
        || !isIdentifier(k)
        || flood.sources().isEmpty()) {
      return;
    }
    declared.put(k, Kind.CATEGORY);
    categories.put(k, flood.categories());
    ColumnSurvey column = surveys.get(k);
    column.warn(
        "%s holds categories, except in %s, whose many other words count as none; correct them, or say %s if it holds free text",
        Notes.sources(flood.sources()), column.argument(Kind.TEXT));
  }

  /** Returns whether most sources have outvoted a row's kind of label. */
  public boolean hasStrayLabel(Row row) {
    return strayLabels.isPresent() && strayLabels.get().test(row);
  }

  /** Returns what was seen of a column. */
  public ColumnSurvey surveyOf(Field field) {
    return surveys.get(field.position());
  }

  /** Returns the keys that the split ignores, the likeliest first. */
  public List<KeyColumn> ignoredKeys() {
    return ignoredKeys;
  }

  /** A few different cells, like the terms of loans, do as well as categories. */
  private void allowUnits(int k) {
    boolean asked = declared.get(k) == Kind.NUMBER;
    if (!file.format().literal() && (asked || (!options.isolated() && !declared.containsKey(k)))) {
      List<String> cells = surveys.get(k).firstWords();
      Optional<String> days = Optional.of(DurationUnit.DAYS.inSchema());
      (options.isolated()
              ? Measures.commonUnit(cells)
              : Measures.unitOrDays(cells, options.isLossless()))
          .or(() -> unitOfMostSources(k))
          .or(() -> days.filter(unit -> asked && DurationCell.areAll(cells)))
          .filter(unit -> asked || cells.size() > ENOUGH)
          .ifPresent(surveys.get(k).parser(Kind.NUMBER)::allowUnit);
    }
  }

  /** Returns the unit that all words of most sources have, among the file's first rows. */
  private Optional<String> unitOfMostSources(int k) {
    if (source.isEmpty() || !options.readsBySource() || !request.guessesCells()) {
      return Optional.empty();
    }
    Map<String, List<Row>> bySource =
        file.sample().stream()
            .collect(Collectors.groupingBy(row -> row.cell(source.get().position())));
    List<String> units =
        bySource.values().stream()
            .flatMap(
                own -> Measures.commonUnit(Measures.wordsIn(own, k, missing.inNumbers())).stream())
            .toList();
    return units.stream()
        .distinct()
        .filter(unit -> 2 * Collections.frequency(units, unit) > bySource.size())
        .findFirst();
  }

  /** Returns whether the user has left it open what becomes of a column. */
  private boolean isUndecided(int k) {
    return switch (origin) {
      case FILES -> !declared.containsKey(k);
      case TYPED_TABLE -> !declared.containsKey(k) || declared.get(k) == Kind.CATEGORY;
      case NAMED_COLUMNS -> false;
    };
  }

  private void treatKeys(KeySearch search, int label) {
    List<KeyColumn> keys =
        search.keys(surveys.get(label).holdsClasses()).stream()
            .filter(key -> key.position() != label && declared.get(key.position()) != Kind.TEXT)
            .toList();
    // Runs without a stored schema find their inputs again by the literal and isolated reading.
    if (!(file.format().literal() && options.isolated())) {
      for (KeyColumn key : keys) {
        leaveOutKey(key, key.equals(keys.getFirst()));
      }
    }
    // New rows will have the same few things
    keys =
        keys.stream()
            .filter(key -> !namesThings(key) || key.groups() >= KeyColumn.MIN_GROUPS)
            .toList();
    if (summarizes) {
      return;
    } else if (options.groupedBy().isPresent()) {
      String key = names.get(names.resolve("split-by", options.splitBy().get()));
      notes.leaveOut(key, "the key by which the rows are split");
    } else if (sharded) {
      // Spark splits its table by a key that is no input
      ignoredKeys =
          keys.stream()
              .filter(
                  key -> origin == ShardOrigin.FILES || declared.get(key.position()) != Kind.DROP)
              .toList();
    } else if (request.testFile().isEmpty()) {
      ignoredKeys = keys;
    }
  }

  /**
   * Leaves a key out if it names persons, or if the split will use it. Cells alone do not tell a
   * key from a code like E108, so such a column stays, unless a summary would list its values for
   * others.
   */
  private void leaveOutKey(KeyColumn key, boolean first) {
    int k = key.position();
    boolean isTime =
        options.splitBy().isPresent() && names.resolve("split-by", options.splitBy().get()) == k;
    if (!isUndecided(k) || isTime) {
      return;
    }
    boolean unusable = options.identifiers() == TableOptions.Identifiers.DROP && isIdentifier(k);
    if (!summarizes && !declared.containsKey(k) && (unusable || isIndex(k))) {
      // The guess of its kind leaves it out, for a reason that tells more.
      return;
    }
    boolean listed = summarizes && kind(k) == Kind.CATEGORY;
    // The split by a key may give way to that by items, whose rows the key would tell apart
    boolean byItems =
        source.isPresent()
            || options.is(Treatment.Method.INPUTS)
            || options
                .splitBy()
                .map(column -> declared.get(names.resolve("split-by", column)))
                .equals(Optional.of(Kind.TEXT));
    boolean chooses =
        first
            && options.split().isEmpty()
            && options.splitBy().isEmpty()
            && request.testFile().isEmpty();
    boolean splits = (chooses || byItems) && (!sharded || origin != ShardOrigin.FILES);
    boolean unused =
        !summarizes
            && (!splits || key.groups() < KeyColumn.MIN_GROUPS)
            && key.groups() <= TableLimits.CATEGORIES;
    if (namesThings(key) && (unused || key.groups() < KeyColumn.MIN_GROUPS)) {
      declared.put(k, Kind.CATEGORY);
    } else if (key.name() != KeyName.NONE || listed || (summarizes && unusable)) {
      declared.put(k, Kind.DROP);
      tellOfKey(k);
    } else if (summarizes) {
      ColumnSurvey column = surveys.get(k);
      notes.add(
          column.privacyWarning(
              "%s is in the summary, but may be the key of a person or device; if it is, do not send this summary, and give %s both here and when you join; if not, say %s",
              ReaderArgument.of("split-by", column.name()), column.argument(kind(k))));
    }
  }

  private boolean namesThings(KeyColumn key) {
    return options.isLossless()
        && key.name() != KeyName.NONE
        && !key.namesPersons()
        && key.repeats();
  }

  private void tellOfKey(int k) {
    ColumnSurvey column = surveys.get(k);
    if (summarizes && !sharded) {
      column.warn(
          "%s looks like the key of a person or device, and stays out of the summary; if one has several rows, join with %s%s",
          ReaderArgument.of("split-by", column.name()), keeping(k));
      return;
    }
    notes.leaveOut(column.name(), "the key of a person or device");
    column.info(
        "%s looks like the key of a person or device, and is left out%s",
        origin == ShardOrigin.FILES ? keeping(k) : "");
  }

  /** How to keep a column that is left out, if that is possible. */
  private Object keeping(int k) {
    Kind kind = kind(k) == surveys.get(k).kind() ? surveys.get(k).apparentKind() : kind(k);
    return kind == Kind.CATEGORY && words.get(k).size() > TableLimits.CATEGORIES
        ? ""
        : ListArgument.of(kind.argument(), names.isNameless(k) ? Integer.toString(k) : names.get(k))
            .within("; %s keeps it");
  }

  private Kind kind(int k) {
    boolean mixed =
        surveys.get(k).holdsMixedCodes()
            || (options.isLossless()
                && source.isEmpty()
                && !sharded
                && surveys.get(k).holdsMixedLevels());
    return !options.isolated() && mixed ? Kind.CATEGORY : surveys.get(k).kind();
  }

  private List<Field> marks(List<Field> inputs) {
    return inputs.stream()
        .filter(input -> input.kind().isQuantity() && gaps(input) >= MARKED_FROM)
        .map(input -> input.mark(List.of()))
        .filter(mark -> names.find(mark.name()).isEmpty())
        .toList();
  }

  private long gaps(Field input) {
    ColumnSurvey survey = surveys.get(input.position());
    boolean placeholders =
        input.kind() == Kind.DATE && !options.isolated() && request.missingValues().isEmpty();
    return rows - survey.present() + (placeholders ? survey.placeholderDates() : 0);
  }

  private List<Field> dateParts(List<Field> inputs) {
    List<Field> parts =
        inputs.stream()
            .filter(input -> input.kind() == Kind.DATE)
            .flatMap(date ->
                Stream.of(DatePart.values()).map(part -> date.part(part, new Vocabulary(true))))
            .filter(part -> names.find(part.name()).isEmpty())
            .toList();
    if (parts.isEmpty()) {
      notes.info(NO_DATES);
    }
    return parts;
  }

  /** Looks up the columns in the arguments, and returns the label's position. */
  private int resolve(int last) {
    declared.clear();
    for (Kind kind : request.kinds().keySet()) {
      for (String name : request.named(kind, names)) {
        Kind earlier = declared.put(names.resolve(kind.argument(), name, last), kind);
        if (earlier != null && earlier != kind) {
          throw notes.refusal(
              "column %s is given to both %s and %s; choose one",
              name, earlier.argument(), kind.argument());
        }
      }
    }
    if (request.label().equals(TableRequest.SCHEMAS_LABEL)) {
      throw notes.refusal(
          "argument label is missing; name the column to predict with label:NAME or label:last (%s)",
          names.describe());
    }
    int label = names.resolve("label", request.label(), last);
    // No test row's group occurs in training, so a model can learn nothing from it
    options
        .groupedBy()
        .map(name -> names.resolve("split-by", name, last))
        .filter(group -> group != label)
        .ifPresent(group -> declared.putIfAbsent(group, Kind.DROP));
    source
        .map(SourceColumn::position)
        .filter(k -> k != label)
        .ifPresent(k -> declared.putIfAbsent(k, Kind.DROP));
    return label;
  }

  private void survey(KeySearch search) {
    int[] kept =
        IntStream.range(0, names.size())
            .filter(k -> declared.get(k) != Kind.DROP || names.isNameless(k))
            .toArray();
    int width = names.size() - Collections.frequency(declared.values(), Kind.DROP);

    for (Row row = file.next(); row != null; row = file.next()) {
      if (source.isPresent() && source.get().excludes(row)) {
        continue;
      }
      if (row.width() == names.size()) {
        search.add(row);
        if (file.sources().areKnown()) {
          file.sources().number(row);
        }
        for (int k : kept) {
          long present = surveys.get(k).present();
          long dates = surveys.get(k).dates();
          boolean word = surveys.get(k).add(row);
          if (vote.isPresent() && surveys.get(k).present() > present) {
            vote.get().add(row, k, word, surveys.get(k).dates() > dates);
            if (options.readsBySource() && (word || floods.containsKey(k))) {
              floods.computeIfAbsent(k, unused -> new WordFlood()).add(row.source(), row.cell(k));
            }
          }
          if (word
              && options.identifiers() == TableOptions.Identifiers.DROP
              && words.get(k).size() <= TableLimits.CATEGORIES) {
            words.put(k, row.cell(k).hashCode());
          }
        }
      }
      rows++;
      if (request.missing() != TableInputs.Missing.DROP) {
        RowCount.checkRoom(Math.max(rows, file.statedRows()), width, notes);
      }
    }
    if (rows == 0) {
      throw RowCount.none(notes);
    }
  }

  /** A second column with the label's name would give the answer away. */
  private void checkRepeat(int first, int second, int label) {
    String twice =
        "the name %s occurs twice, in columns %d and %d"
            .formatted(Escape.quoted(names.get(first)), first, second);
    int input = second == label ? first : second;
    if (declared.containsKey(input)) {
      return;
    }
    if ((first == label || second == label) && !file.format().literal()) {
      throw notes.refusal("%s; rename one, or say drop:%d", twice, input);
    }
    notes.infoOnColumn(names.get(second), "%s; the second is called %s", twice, names.get(second));
  }

  private Kind guess(int k) {
    ColumnSurvey column = surveys.get(k);
    if (column.kind() == Kind.CATEGORY && !file.format().literal()) {
      ColumnAdvice.onDurations(column);
    }
    if (options.identifiers() == TableOptions.Identifiers.DROP && isIdentifier(k)) {
      notes.leaveOut(column.name(), tellOfIdentifier(k));
      return Kind.DROP;
    } else if (file.format().literal()) {
      return column.kind();
    } else if (isSpare(k)
        || (column.isEmpty() && request.missing() != TableInputs.Missing.REFUSE)) {
      column.info("%s is empty, and is left out");
      notes.leaveOut(column.name(), "empty");
      return Kind.DROP;
    } else if (isIndex(k)) {
      notes.info(column + " is a row index, and is left out" + keeping(k));
      notes.leaveOut(column.name(), "a row index");
      return Kind.DROP;
    } else if (column.kind() == Kind.CATEGORY && column.apparentKind() != Kind.CATEGORY) {
      column.warn(
          "%s is stored as text, so it is read as categories; if it holds %ss, say %s",
          column.apparentKind().argument(), column.argument(column.apparentKind()));
    } else if (kind(k) != column.kind()) {
      column.info("%s mixes numbers with codes, and is read as categories");
    } else if (column.holdsNumericCodes()) {
      column.warn(
          "%s has leading zeros, but is read as quantities; if it holds codes, say %s",
          column.argument(Kind.CATEGORY));
    } else if (column.kind() == Kind.DATE) {
      column.info(
          "%s holds dates, which are read as days; %s makes each a category",
          column.argument(Kind.CATEGORY));
    }
    return kind(k);
  }

  /** Returns what the column is taken for. */
  private String tellOfIdentifier(int k) {
    ColumnSurvey column = surveys.get(k);
    List<String> cells = column.firstWords();
    if (Measures.prevail(cells)) {
      column.warn(
          "%s is left out, since cells like %s have units; if it holds quantities, %s",
          Escape.quoted(cells.get(0)),
          Measures.commonUnit(cells).isPresent()
              ? column.argument(Kind.NUMBER).within("say %s")
              : "write them all in one unit and list other words in missing-values");
      return "numbers with units";
    } else if (options.text().isPresent() && column.holdsProse()) {
      column.info("%s holds free text, and is left out, since the argument text does not list it");
      return "free text";
    } else if (isProse(k)) {
      column.warn(
          "%s holds free text, and is left out; to learn from its words, say %s",
          column.argument(Kind.TEXT));
      return "free text";
    }
    column.info("%s looks like an identifier or free text, and is left out%s", keeping(k));
    return "an identifier or free text";
  }

  private boolean isIdentifier(int k) {
    if (surveys.get(k).kind() == Kind.CATEGORY) {
      int different = words.get(k).size();
      return different > TableLimits.CATEGORIES || ColumnAdvice.identifies(different, rows);
    } else if (kind(k) == Kind.CATEGORY) {
      // Only the words among mixed codes have been counted
      long different = file.sampled(k).distinct().count();
      return different >= ENOUGH && 2 * different > file.sample().size();
    } else if (!surveys.get(k).holdsIntegers()) {
      return false;
    }
    double[] values =
        file.sample().stream().mapToDouble(row -> Numbers.read(row.cell(k)).any()).toArray();
    return ColumnAdvice.identifies(names.get(k), values)
        || (!options.isolated() && ColumnAdvice.nearlyIdentifies(names.get(k), values));
  }

  /** What a separator at the end of each line makes. */
  private boolean isSpare(int k) {
    return !file.format().literal() && names.isNameless(k) && surveys.get(k).isEmpty();
  }

  /** As pandas, R and databases write it. A shuffled or filtered one no longer counts. */
  private boolean isIndex(int k) {
    ColumnSurvey survey = surveys.get(k);
    if (!names.isNameless(k)) {
      return survey.countsRows() && (INDEX.matcher(names.get(k)).matches() || isCounter(k));
    } else if (!names.hasHeader()) {
      return false;
    }
    boolean rowNames =
        survey.kind() == Kind.CATEGORY
            && file.sampled(k).distinct().count() == file.sample().size();
    return survey.countsRows()
        || (names.get(k).startsWith("Unnamed: 0") && (survey.holdsIntegers() || rowNames));
  }

  /** A column that counts the rows gives sorted labels away, but may be a time, a rank or x. */
  private boolean isCounter(int k) {
    double first = Numbers.read(file.sample().getFirst().cell(k)).any();
    boolean years = first >= FIRST_YEAR && first + rows <= LAST_YEAR;
    boolean hasOthers =
        IntStream.range(0, names.size())
                .filter(
                    other -> declared.get(other) != Kind.DROP && !surveys.get(other).countsRows())
                .count()
            > 1;
    return dropsCounters
        && hasOthers
        && !years
        && !TimeNames.countsTime(names.get(k))
        && !names.get(k).matches("(?i:rank)|x");
  }

  private Kind labelKind(int label) {
    Optional<Kind> task = request.classes().map(classes -> classes ? Kind.CATEGORY : Kind.NUMBER);
    Kind kind =
        declared.getOrDefault(
            label,
            task.orElse(
                surveys.get(label).holdsClasses() || strayLabels.isPresent()
                    ? Kind.CATEGORY
                    : Kind.NUMBER));
    if (kind == Kind.DROP || kind == Kind.DATE || kind == Kind.TEXT || kind != task.orElse(kind)) {
      throw notes.refusal(
          "column %s is the label; take it out of %s", names.get(label), kind.argument());
    }
    return kind;
  }

  private Field field(int k, Kind kind, boolean isLabel) {
    boolean markers = isLabel || request.missing() != TableInputs.Missing.REFUSE;
    ColumnSurvey survey = surveys.get(k);
    if (kind == Kind.TEXT) {
      file.checkFlat(k);
      int buckets = options.textBuckets().orElse(TextHashing.DEFAULT_BUCKETS);
      return Field.ofText(
          survey, new Column.Text(names.get(k), buckets, TextHashing.REVISION), true);
    } else if (kind != Kind.CATEGORY) {
      if (!sharded && !declared.containsKey(k) && request.guessesCells()) {
        survey.parser(kind).bySource().ifPresent(SourceNotation::leaveDatesOpen);
        if (survey.holdsLiteralWords() && (survey.hasUnits() || !survey.holdsManyNumbers())) {
          tolerant.add(k);
        }
      }
      return Field.ofValues(
          survey.parser(kind), kind == Kind.DATE ? missing.inDates() : missing.inNumbers(), true);
    }
    boolean typedText = file.statedKind(k).equals(Optional.of(Kind.CATEGORY));
    Predicate<String> usual;
    // A typed file has nulls for missing strings, so the others count as they are
    if (!markers || (typedText && !options.isolated())) {
      usual = String::isEmpty;
    } else if (kind(k) == Kind.NUMBER && !declared.containsKey(k)) {
      usual = MissingValues::amongNumbers;
    } else {
      usual =
          cell ->
              MissingValues.amongWords(cell)
                  && !(cell.equals("NA") && survey.holdsTwoLetterCodes());
    }
    if (typedText && request.missingValues().isEmpty()) {
      file.sampled(k)
          .filter(cell -> !cell.isEmpty() && usual.test(cell))
          .findFirst()
          .ifPresent(marker ->
              survey.warn(
                  "%s: the string %s counts as missing; if it is a real value, say 'missing-values:()'",
                  Escape.quoted(marker)));
    }
    boolean ignoresCase =
        isLabel
            && options.acts()
            && (!request.listed(Kind.CATEGORY, names).contains(k)
                || (origin != ShardOrigin.FILES && options.isLossless()));
    Vocabulary vocabulary =
        ignoresCase
            ? Vocabulary.ignoringCase(caseless(k))
            : new Vocabulary(file.format().literal());
    Field field = Field.ofWords(survey, names.get(k), missing.inWords(usual), vocabulary, true);
    Set<Integer> kept = categories.get(k);
    if (kept != null) {
      field.learnOnly(word -> kept.contains(word.hashCode()));
    }
    return field;
  }

  /** Returns which classes have one meaning in any case. Among letters, y and n are no answers. */
  private Predicate<String> caseless(int label) {
    boolean answers =
        file.sampled(label)
            .filter(cell -> cell.length() == 1)
            .allMatch(cell -> cell.matches("[yYnN?]"));
    return word ->
        options.ignoreCase()
            || !options.isLossless()
            || ANSWERS.contains(word)
            || (answers && (word.equals("y") || word.equals("n")));
  }
}
