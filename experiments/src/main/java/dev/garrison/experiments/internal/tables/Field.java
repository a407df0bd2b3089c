package dev.garrison.experiments.internal.tables;

import dev.garrison.core.internal.Escape;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A column of an open file that is used. It turns a cell into a raw value: a number, a date's days,
 * or a word's number in the vocabulary. One thread.
 */
final class Field {
  private final int position;
  private final String name;
  private final Kind kind;
  private final Predicate<String> missing;
  private final Optional<ValueParser> parser;
  private final Vocabulary vocabulary;

  /** Whether the kind and the words come from this file, rather than from a schema. */
  private final boolean learns;

  private Optional<DatePart> part = Optional.empty();
  private Optional<Mistake> mistake = Optional.empty();
  private boolean anyWord;
  private long gaps;
  private String marker = "";
  private long unknown;
  private String firstUnknown = "";
  private String firstRespelt = "";

  private Field(
      int position,
      String name,
      Kind kind,
      Predicate<String> missing,
      Optional<ValueParser> parser,
      Vocabulary vocabulary,
      boolean learns) {
    this.position = position;
    this.name = name;
    this.kind = kind;
    this.missing = missing;
    this.parser = parser;
    this.vocabulary = vocabulary;
    this.learns = learns;
  }

  static Field ofValues(
      int position,
      String name,
      Kind kind,
      Predicate<String> missing,
      ValueParser parser,
      boolean learns) {
    return new Field(
        position, name, kind, missing, Optional.of(parser), new Vocabulary(true), learns);
  }

  static Field ofWords(
      int position, String name, Predicate<String> missing, Vocabulary words, boolean learns) {
    return new Field(position, name, Kind.CATEGORY, missing, Optional.empty(), words, learns);
  }

  /** A column of categories that is computed from this column of dates. */
  Field part(DatePart wanted, Vocabulary words) {
    Field field =
        new Field(position, wanted.column(name), Kind.CATEGORY, missing, parser, words, learns);
    field.part = Optional.of(wanted);
    return field;
  }

  boolean isComputed() {
    return part.isPresent();
  }

  /** Whether the row's cell is missing. Ask once a row: it counts them. */
  boolean lacks(Row row) {
    String cell = cell(row);
    boolean lacks = missing.test(cell);
    if (lacks && !isComputed()) {
      gaps++;
      marker = marker.isEmpty() ? cell : marker;
    }
    return lacks;
  }

  /** The raw value of a cell that is not missing; NaN for a word that the schema lacks. */
  double read(Row row) throws Mistake {
    if (parser.isPresent()) {
      double value = parser.get().parse(row, position);
      if (Double.isNaN(value)) {
        throw new Mistake(
            row,
            () ->
                "%s: expected a %s, got %s; correct it%s"
                    .formatted(this, kind.argument(), Notes.quoted(cell(row)), otherRemedy(row)));
      }
      return part.isPresent() ? number(row, part.get().of(value)) : value;
    }
    return number(row, cell(row));
  }

  private double number(Row row, String cell) {
    int number = learns ? vocabulary.learn(cell) : vocabulary.find(cell);
    if (number == Vocabulary.UNKNOWN && unknown++ == 0) {
      firstUnknown = Notes.quoted(cell) + " in line " + row.line();
    } else if (number != Vocabulary.UNKNOWN && firstRespelt.isEmpty() && !vocabulary.has(cell)) {
      firstRespelt = Notes.quoted(cell) + " as " + Notes.quoted(vocabulary.words().get(number));
    }
    return number == Vocabulary.UNKNOWN ? Double.NaN : number;
  }

  /** The class that differs from a cell only by a final point; otherwise NaN. */
  double withOtherEnding(Row row, Notes notes) {
    String cell = cell(row);
    int number =
        vocabulary.find(cell.endsWith(".") ? cell.substring(0, cell.length() - 1) : cell + ".");
    if (number == Vocabulary.UNKNOWN) {
      return Double.NaN;
    }
    unknown--;
    notes.warn(
        "%s: %s is read as the class %s, which differs only by a final point"
            .formatted(this, Notes.quoted(cell), Notes.quoted(vocabulary.words().get(number))));
    return number;
  }

  private String otherRemedy(Row row) {
    if (row.line() == 1) {
      return ", or say header:true if this line holds names";
    }
    return learns
        ? ", or say %s or %s, or list it in missing-values"
            .formatted(argument(Kind.CATEGORY), argument(Kind.DROP))
        : "";
  }

  /** The argument that gives this column a kind, as it has to be typed. */
  String argument(Kind wanted) {
    return wanted.argument() + ":" + (name.contains(",") ? "(" + name + ")" : name);
  }

  /** How many cells were missing, if any: {@code 3 in age ("NA")}. */
  Optional<String> gaps() {
    return gaps == 0
        ? Optional.empty()
        : Optional.of(
            gaps + " in " + name + (marker.isEmpty() ? "" : " (" + Notes.quoted(marker) + ")"));
  }

  /** The first word that the schema lacks, with its line; empty if there was none. */
  String firstUnknown() {
    return firstUnknown;
  }

  void allowAnyWord() {
    anyWord = true;
  }

  void tellUnknown(Notes notes) {
    if (!firstRespelt.isEmpty()) {
      notes.info(this + ": other spellings are read as the schema's, like " + firstRespelt);
    }
    boolean unused = (isComputed() && vocabulary.words().isEmpty()) || anyWord;
    if (unknown > 0 && !unused) {
      notes.warn(
          "%s: %s with a category that the model does not know, such as %s; such cells count as none"
              .formatted(this, Notes.count(unknown, "row"), firstUnknown));
    }
  }

  /** The first word that stood for a missing value; empty if none did. */
  String marker() {
    return marker;
  }

  void blame(Mistake found) {
    mistake = mistake.or(() -> Optional.of(found));
  }

  /** The first mistake among its cells. */
  Optional<Mistake> mistake() {
    return mistake;
  }

  String cell(Row row) {
    return row.cell(position);
  }

  int position() {
    return position;
  }

  String name() {
    return name;
  }

  Kind kind() {
    return kind;
  }

  Optional<ValueParser> parser() {
    return parser;
  }

  Vocabulary vocabulary() {
    return vocabulary;
  }

  boolean learns() {
    return learns;
  }

  @Override
  public String toString() {
    return "column " + Escape.excerpt(name);
  }
}
