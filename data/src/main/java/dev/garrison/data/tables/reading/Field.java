package dev.garrison.data.tables.reading;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.notes.TableNote;
import dev.garrison.data.sparse.SparseCell;
import dev.garrison.data.sparse.TextHashing;
import dev.garrison.data.sparse.Tokenizer;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.MissingMarks;
import dev.garrison.experiments.schema.TableLimits;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A column of an open file that is used. It turns a cell into a raw value: a number, a date's days,
 * a word's number in the vocabulary, or a text's digest. One thread.
 */
public final class Field extends FileColumn {
  static final String LIST_AS_MISSING = ", or list it in missing-values";

  private final Kind kind;
  private final Predicate<String> missing;
  private Optional<ValueParser> parser = Optional.empty();
  private Vocabulary vocabulary = new Vocabulary(true);

  /** Whether the kind and the words come from this file, rather than from a schema. */
  private final boolean learns;

  private Optional<DatePart> part = Optional.empty();
  private Optional<Column.Text> textColumn = Optional.empty();
  private long emptyTexts;

  private Optional<VectorEncoder> vectors = Optional.empty();
  private Optional<SparseCell> lastText = Optional.empty();
  private boolean anyWord;
  private int toleratedSources;
  private Predicate<String> learnable = word -> true;
  private final Set<String> blamedSources = new LinkedHashSet<>();

  private boolean marksGaps;

  /** The placeholders that a mark tells apart; none if it marks missing cells. */
  private List<Double> marked = List.of();

  private final Set<String> markers = new LinkedHashSet<>();
  private final Extremes extremes = new Extremes();
  private final Set<Double> placeholders = new LinkedHashSet<>();
  private final Set<Double> suspects = new HashSet<>();
  private final Multiset<Double> placeholderCounts = LinkedHashMultiset.create();
  private boolean guessed;
  private long gaps;

  private long unknown;
  private String firstUnknown = "";
  private String firstRespelt = "";

  private Field(
      FileColumn column, String name, Kind kind, Predicate<String> missing, boolean learns) {
    super(column.file, column.position, name);
    this.kind = kind;
    this.missing = missing;
    this.learns = learns;
  }

  public static Field ofValues(ValueParser parser, Predicate<String> missing, boolean learns) {
    Field field =
        new Field(parser, parser.name, parser.date ? Kind.DATE : Kind.NUMBER, missing, learns);
    field.parser = Optional.of(parser);
    return field;
  }

  public static Field ofWords(
      FileColumn column, String name, Predicate<String> missing, Vocabulary words, boolean learns) {
    Field field = new Field(column, name, Kind.CATEGORY, missing, learns);
    field.vocabulary = words;
    return field;
  }

  /** A text is never missing. The vocabulary only hides spellings, under a privacy budget. */
  public static Field ofText(FileColumn cells, Column.Text column, boolean learns) {
    Field field = new Field(cells, column.name(), Kind.TEXT, cell -> false, learns);
    field.vocabulary = cells.file.vocabulary(List.of());
    field.textColumn = Optional.of(column);
    return field;
  }

  /** Sparse vectors are stored and trained on as texts are. */
  static Field ofVectors(FileColumn cells, Column.SparseVector column) {
    Field field = new Field(cells, column.name(), Kind.TEXT, cell -> false, false);
    field.vectors = Optional.of(new VectorEncoder(column));
    return field;
  }

  public Column.Text textColumn() {
    return textColumn.orElseThrow();
  }

  /** Returns the inputs of the text that was read last. */
  public SparseCell lastText() {
    return lastText.orElseThrow();
  }

  /** A column of categories that is computed from this column of dates. */
  public Field part(DatePart wanted, Vocabulary words) {
    Field field = ofWords(this, wanted.column(name), missing, words, learns);
    field.parser = parser;
    field.part = Optional.of(wanted);
    return field;
  }

  /** A column with a category for each placeholder, or without any, one for a missing cell. */
  public Field mark(List<Double> values) {
    List<String> words =
        values.isEmpty() ? List.of(MissingMarks.CATEGORY) : Lists.transform(values, Notes::number);
    String column = values.isEmpty() ? MissingMarks.name(name) : MissingMarks.ofPlaceholders(name);
    Field field = ofWords(this, column, missing, new Vocabulary(words, true), learns);
    field.marksGaps = true;
    field.marked = List.copyOf(values);
    return field;
  }

  /** Returns a computed column's raw value in a row that has a placeholder. */
  double ofPlaceholder(double value) {
    if (marked.contains(value)) {
      return marked.indexOf(value);
    }
    return marksGaps && marked.isEmpty() ? 0 : Double.NaN;
  }

  boolean marks(double placeholder) {
    return marked.contains(placeholder);
  }

  public boolean isMark() {
    return marksGaps;
  }

  public boolean isComputed() {
    return part.isPresent() || marksGaps;
  }

  /** Whether the row's cell is missing. Ask once a row: it counts them. */
  public boolean lacks(Row row) {
    // Making text of a stored number would take longer than all else
    if (missing.equals(MissingValues.NO_NUMBER) && !Double.isNaN(row.stored(position))) {
      return false;
    }
    String cell = cell(row);
    boolean lacks = !marksGaps && missing.test(cell);
    if (lacks && !isComputed()) {
      gaps++;
      if (!cell.isEmpty()) {
        markers.add(cell);
      }
    }
    return lacks;
  }

  /** The values that {@link PlaceholderCells} turns into missing ones. Callers add to it. */
  public Set<Double> placeholders() {
    return placeholders;
  }

  /** Returns the values that look like placeholders, but stay as they are. Callers add to it. */
  public Set<Double> suspects() {
    return suspects;
  }

  /** Returns whether the cells decided its kind, and no argument or schema. */
  public boolean isGuessed() {
    return guessed;
  }

  public void setGuessed(boolean byCells) {
    guessed = byCells;
  }

  /** One with a mark of its own still reaches the model, so it is no gap. */
  void countPlaceholder(double value, boolean hasMark) {
    gaps += hasMark ? 0 : 1;
    placeholderCounts.add(value);
  }

  public Multiset<Double> placeholderCounts() {
    return placeholderCounts;
  }

  /** Shows the row's cell to the parser, unless it is missing. */
  void observe(Row row) {
    if (parser.isPresent() && !missing.test(cell(row))) {
      parser.get().observe(row);
    }
  }

  /** Lets all other words count as no category. */
  public void learnOnly(Predicate<String> words) {
    learnable = words;
  }

  /** Lets the unreadable cells of up to this many sources count as missing. */
  void tolerate(int sources) {
    toleratedSources = sources;
  }

  /** Returns whether an unreadable cell counts as missing, and remembers its source. */
  public boolean tolerates(Mistake found) {
    if (toleratedSources <= 0 || found.source().isEmpty()) {
      return false;
    }
    blamedSources.add(found.source());
    return blamedSources.size() <= toleratedSources;
  }

  /** The raw value of a cell that is not missing; NaN for a word that the schema lacks. */
  public double read(Row row) throws Mistake {
    if (marksGaps) {
      return marked.isEmpty() && missing.test(cell(row)) ? 0 : Double.NaN;
    } else if (vectors.isPresent()) {
      try {
        lastText = Optional.of(vectors.get().encode(row.typed(position)));
      } catch (IllegalArgumentException e) {
        throw new Mistake(row, () -> this + " " + e.getMessage());
      }
      return lastText().digest();
    } else if (kind == Kind.TEXT) {
      String text = vocabulary.key(cell(row));
      lastText =
          Optional.of(TextHashing.encode(text, textColumn().width(), textColumn().revision()));
      emptyTexts += lastText().indices().length == 0 ? 1 : 0;
      return lastText().digest();
    } else if (parser.isPresent()) {
      double value = parse(row);
      if (Double.isNaN(value)) {
        throw Mistake.inCell(row, () -> unreadable(row));
      }
      extremes.add(value, row, position);
      return part.isPresent() ? number(row, part.get().of(value)) : value;
    }
    return learnable.test(cell(row)) ? number(row, cell(row)) : Double.NaN;
  }

  private TableNote unreadable(Row row) {
    String remedy = learns ? ", or say %s or %s" + LIST_AS_MISSING : "";
    return warning(
        "%s: expected %s, got %s; correct it"
            + (row.line() == 1 ? ", or say header:true if this line holds names" : remedy),
        parser.orElseThrow().expected(),
        Escape.quoted(cell(row)),
        argument(Kind.CATEGORY),
        argument(Kind.DROP));
  }

  /** Like {@link #read}, but gives NaN for a cell that is missing or unreadable. */
  public double readOrNaN(Row row) {
    try {
      return lacks(row) ? Double.NaN : read(row);
    } catch (Mistake unreadable) {
      return Double.NaN;
    }
  }

  private double parse(Row row) throws Mistake {
    try {
      return parser.orElseThrow().parse(row);
    } catch (Mistake e) {
      throw learns ? e.followedBy(argument(Kind.CATEGORY).within(", or say %s")) : e;
    }
  }

  private double number(Row row, String cell) {
    int number = learns ? vocabulary.learn(cell) : vocabulary.find(cell);
    if (number == Vocabulary.UNKNOWN && unknown++ == 0) {
      firstUnknown = Escape.quoted(cell) + " in " + row.place();
    } else if (number != Vocabulary.UNKNOWN && firstRespelt.isEmpty() && !vocabulary.has(cell)) {
      firstRespelt = Escape.quoted(cell) + " as " + Escape.quoted(vocabulary.words().get(number));
    }
    return number == Vocabulary.UNKNOWN ? Double.NaN : number;
  }

  /** The class that differs from a cell only by a final point; otherwise NaN. */
  public double withOtherEnding(Row row) {
    String cell = cell(row);
    int number =
        vocabulary.find(cell.endsWith(".") ? cell.substring(0, cell.length() - 1) : cell + ".");
    if (number == Vocabulary.UNKNOWN) {
      return Double.NaN;
    }
    unknown--;
    info(
        "%s: %s is read as the class %s, which differs only by a final point",
        Escape.quoted(cell), Escape.quoted(vocabulary.words().get(number)));
    return number;
  }

  /** How many cells were missing, if any: {@code 3 in age ("NA")}. */
  public Optional<String> gaps() {
    String marker = markers.isEmpty() ? "" : " (" + Escape.quoted(markers.iterator().next()) + ")";
    return gaps == 0 ? Optional.empty() : Optional.of(gaps + " in " + name + marker);
  }

  /** The first word that the schema lacks, with its line; empty if there was none. */
  public String firstUnknown() {
    return firstUnknown;
  }

  void allowAnyWord() {
    anyWord = true;
  }

  public void tellUnknown() {
    if (emptyTexts > 0) {
      info("%s has no word in %s", Phrases.count(emptyTexts, "row"));
    }
    if (!firstRespelt.isEmpty()) {
      info("%s: other spellings are read as the schema's, like %s", firstRespelt);
    }
    boolean unused = (isComputed() && vocabulary.words().isEmpty()) || anyWord;
    if (unknown > 0 && !unused) {
      warn(
          "%s: %s with a category that the model does not know, such as %s; such cells count as none",
          Phrases.count(unknown, "row"), firstUnknown);
    }
  }

  /** All words that stood for a missing value. */
  Set<String> markers() {
    return markers;
  }

  /** One of its numbers or dates, for a message. */
  public String show(double value) {
    return kind == Kind.DATE ? ValueParser.show(true, value) : Phrases.rounded(value, 6);
  }

  public Extremes extremes() {
    return extremes;
  }

  public Kind kind() {
    return kind;
  }

  public Optional<ValueParser> parser() {
    return parser;
  }

  public Vocabulary vocabulary() {
    return vocabulary;
  }

  public boolean learns() {
    return learns;
  }

  public TableNote tooManyWords(String count) {
    return warning(
        "%s: has %s different words, such as %s, and at most %d can be inputs; leave it out with %s (several: drop:a+b), or group its words%s",
        count,
        Escape.quoted(vocabulary.words().get(0)),
        TableLimits.CATEGORIES,
        argument(Kind.DROP),
        textRemedy());
  }

  public Object textRemedy() {
    return vocabulary.words().stream().limit(20).anyMatch(Tokenizer::isProse)
        ? argument(Kind.TEXT).within("; if it holds free text, say %s")
        : "";
  }
}
