package dev.garrison.data.tables.reading;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.ListArgument;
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
public final class Field {
  static final String LIST_AS_MISSING = ", or list it in missing-values";

  private final int position;
  private final String name;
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

  private Field(int position, String name, Kind kind, Predicate<String> missing, boolean learns) {
    this.position = position;
    this.name = name;
    this.kind = kind;
    this.missing = missing;
    this.learns = learns;
  }

  public static Field ofValues(ValueParser parser, Predicate<String> missing, boolean learns) {
    Field field =
        new Field(
            parser.position, parser.column, parser.date ? Kind.DATE : Kind.NUMBER, missing, learns);
    field.parser = Optional.of(parser);
    return field;
  }

  public static Field ofWords(
      int position, String name, Predicate<String> missing, Vocabulary words, boolean learns) {
    Field field = new Field(position, name, Kind.CATEGORY, missing, learns);
    field.vocabulary = words;
    return field;
  }

  /** A text is never missing. The vocabulary only hides spellings, under a privacy budget. */
  public static Field ofText(TableFile file, int position, Column.Text column, boolean learns) {
    Field field = new Field(position, column.name(), Kind.TEXT, cell -> false, learns);
    field.vocabulary = file.vocabulary(List.of());
    field.textColumn = Optional.of(column);
    return field;
  }

  /** Sparse vectors are stored and trained on as texts are. */
  static Field ofVectors(int position, Column.SparseVector column) {
    Field field = new Field(position, column.name(), Kind.TEXT, cell -> false, false);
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
    Field field = ofWords(position, wanted.column(name), missing, words, learns);
    field.parser = parser;
    field.part = Optional.of(wanted);
    return field;
  }

  /** A column that has its one category where this column's cell is missing. */
  public Field mark() {
    return mark(List.of());
  }

  /** The same, or a column with a category for each of some placeholders. */
  public Field mark(List<Double> values) {
    List<String> words =
        values.isEmpty() ? List.of(MissingMarks.CATEGORY) : Lists.transform(values, Notes::number);
    String column = values.isEmpty() ? MissingMarks.name(name) : MissingMarks.ofPlaceholders(name);
    Field field = ofWords(position, column, missing, new Vocabulary(words, true), learns);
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

  /** The values that {@link PlaceholderCells} turns into missing ones. */
  public Set<Double> placeholders() {
    return placeholders;
  }

  public void addPlaceholders(List<Double> values) {
    placeholders.addAll(values);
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
        throw Mistake.inCell(
            row,
            () ->
                TableNote.ofColumn(
                    Harm.MISREAD,
                    name,
                    "%s: expected %s, got %s; correct it" + otherRemedy(row),
                    this,
                    parser.get().expected(),
                    Escape.quoted(cell(row)),
                    argument(Kind.CATEGORY),
                    argument(Kind.DROP)));
      }
      extremes.add(value, row, position);
      return part.isPresent() ? number(row, part.get().of(value)) : value;
    }
    return learnable.test(cell(row)) ? number(row, cell(row)) : Double.NaN;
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
  public double withOtherEnding(Row row, Notes notes) {
    String cell = cell(row);
    int number =
        vocabulary.find(cell.endsWith(".") ? cell.substring(0, cell.length() - 1) : cell + ".");
    if (number == Vocabulary.UNKNOWN) {
      return Double.NaN;
    }
    unknown--;
    notes.infoOnColumn(
        name,
        "%s: %s is read as the class %s, which differs only by a final point",
        this,
        Escape.quoted(cell),
        Escape.quoted(vocabulary.words().get(number)));
    return number;
  }

  /** Returns the end of a template, which may use the arguments category and drop. */
  private String otherRemedy(Row row) {
    if (row.line() == 1) {
      return ", or say header:true if this line holds names";
    }
    return learns ? ", or say %s or %s" + LIST_AS_MISSING : "";
  }

  /** The argument that gives this column a kind, as it has to be typed. */
  public ListArgument argument(Kind wanted) {
    return ListArgument.of(wanted.argument(), name);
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

  public void tellUnknown(Notes notes) {
    if (emptyTexts > 0) {
      notes.infoOnColumn(name, "%s has no word in %s", this, Phrases.count(emptyTexts, "row"));
    }
    if (!firstRespelt.isEmpty()) {
      notes.infoOnColumn(
          name, "%s: other spellings are read as the schema's, like %s", this, firstRespelt);
    }
    boolean unused = (isComputed() && vocabulary.words().isEmpty()) || anyWord;
    if (unknown > 0 && !unused) {
      notes.warnOfColumn(
          name,
          "%s: %s with a category that the model does not know, such as %s; such cells count as none",
          this,
          Phrases.count(unknown, "row"),
          firstUnknown);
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

  public String cell(Row row) {
    return row.cell(position);
  }

  public int position() {
    return position;
  }

  public String name() {
    return name;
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

  @Override
  public String toString() {
    return "column " + Escape.excerpt(name);
  }

  public TableNote tooManyWords(String count) {
    return TableNote.ofColumn(
        Harm.MISREAD,
        name,
        "%s: has %s different words, such as %s, and at most %d can be inputs; leave it out with %s (several: drop:a+b), or group its words%s",
        this,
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
