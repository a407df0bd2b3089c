package dev.garrison.data.tables.inference;

import com.google.common.base.CharMatcher;
import dev.garrison.data.sparse.Tokenizer;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.FileColumn;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Measures;
import dev.garrison.data.tables.reading.MissingValues;
import dev.garrison.data.tables.reading.Numbers;
import dev.garrison.data.tables.reading.Readings;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.ValueParser;
import dev.garrison.data.tables.reading.Vocabulary;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Sees all cells of a column, in constant memory, and says what it holds. One thread. */
public final class ColumnSurvey extends FileColumn {
  private static final int MOST_NUMBERED_CLASSES = 20;

  private static final int MIN_LEVEL_ROWS = 5;

  /** Like A10 or 12B, but not like 12kg. */
  private static final Pattern CODE =
      Pattern.compile("\\p{L}[\\p{L}./ _-]*+\\d[\\w./ -]*+|\\d++\\p{Lu}\\d*+");

  private final ValueParser asNumbers;
  private final ValueParser asDates;
  private final Predicate<String> missing;
  private final boolean literal;

  private final Optional<Kind> stated;
  private final double[] distinct = new double[MOST_NUMBERED_CLASSES + 1];
  private int distinctCount;
  private long filled;
  private long numbers;
  private long dates;
  private long placeholderDates;
  private long words;
  private long proseCells;
  private long plain;
  private long codeWords;
  private long literalWords;
  private boolean units;
  private boolean fractions;
  private boolean counting = true;
  private boolean codes = true;
  private boolean zeroPadded;
  private double previous;

  ColumnSurvey(TableFile file, int position, Predicate<String> missing) {
    super(file, position);
    asNumbers = new ValueParser(file, position, name, false);
    asNumbers.durations().learn();
    asDates = new ValueParser(file, position, name, true);
    this.missing = missing;

    stated = file.statedKind(position);
    literal = file.format().literal();
  }

  /** Returns a field that reads a column as numbers if its first cells are, and else as words. */
  public static Field ofFirstRows(TableFile file, int position) {
    Predicate<String> missing = MissingValues::amongNumbers;
    ColumnSurvey survey = new ColumnSurvey(file, position, missing);
    file.sample().forEach(survey::add);
    return survey.kind() == Kind.NUMBER
        ? Field.ofValues(survey.asNumbers, missing, true)
        : Field.ofWords(survey, survey.name, missing, new Vocabulary(true), true);
  }

  /** Returns whether the cell is a word. */
  boolean add(Row row) {
    String cell = row.cell(position);
    filled += cell.isEmpty() ? 0 : 1;
    if (Numbers.isLiteral(cell, file.separator())) {
      plain++;
    } else if (!MissingValues.isLiteral(cell)) {
      literalWords++;
    }
    if (missing.test(cell)) {
      return false;
    }
    Readings number = asNumbers.observe(row);
    if (number.isValid()) {
      double value = number.any();
      fractions |=
          value != Math.rint(value)
              || (number.isAmbiguous() && number.second() != Math.rint(number.second()));
      counting &= numbers++ == 0 || value == previous + 1;
      zeroPadded |= cell.length() > 2 && cell.charAt(0) == '0' && Character.isDigit(cell.charAt(1));
      previous = value;
      units |= !number.unit().isEmpty();
      remember(value);
    } else if (!literal && asDates.observe(row).isValid()) {
      dates++;
      placeholderDates += MissingValues.isPlaceholderDate(cell) ? 1 : 0;
    } else {
      codeWords += codeWords == words && CODE.matcher(cell).matches() ? 1 : 0;
      words++;
      proseCells += Tokenizer.isProse(cell) ? 1 : 0;
      codes &= cell.length() == 2 && CharMatcher.inRange('A', 'Z').matchesAllOf(cell);
      return true;
    }
    return stated.equals(Optional.of(Kind.CATEGORY));
  }

  private void remember(double value) {
    if (distinctCount < distinct.length
        && Arrays.binarySearch(distinct, 0, distinctCount, value) < 0) {
      distinct[distinctCount++] = value;
      Arrays.sort(distinct, 0, distinctCount);
    }
  }

  /** What the file states, or else what the cells look like. */
  Kind kind() {
    // No type of a file holds a number with its unit
    return stated.filter(kind -> !asNumbers.allowsUnit()).orElseGet(this::apparentKind);
  }

  /** What most cells are: any others are then mistakes. */
  Kind apparentKind() {
    if (!literal && filled > 0 && numbers + dates + words == 0) {
      // Nothing but words like None
      return Kind.CATEGORY;
    }
    return numbers >= words + dates ? Kind.NUMBER : dates > words ? Kind.DATE : Kind.CATEGORY;
  }

  /** Has seen the column's cells. */
  ValueParser parser(Kind kind) {
    return kind == Kind.DATE ? asDates : asNumbers;
  }

  /** Whether it looks as if each value were a class. */
  boolean holdsClasses() {
    return kind() != Kind.NUMBER || holdsFewIntegers();
  }

  /** Returns whether its numbers could be classes. */
  boolean holdsFewIntegers() {
    return !fractions && distinctCount <= MOST_NUMBERED_CLASSES;
  }

  /** Returns the kind of most cells that are not words. */
  Kind valueKind() {
    return numbers >= dates ? Kind.NUMBER : Kind.DATE;
  }

  /** Whether the literal reading makes categories of it. */
  public boolean holdsLiteralWords() {
    return literalWords > plain;
  }

  boolean holdsManyNumbers() {
    return distinctCount > MOST_NUMBERED_CLASSES;
  }

  /** Returns whether at least a third of its cells have several words. */
  boolean holdsProse() {
    return kind() == Kind.CATEGORY && proseCells > 0 && 3 * proseCells >= present();
  }

  boolean hasUnits() {
    return units;
  }

  boolean isEmpty() {
    return filled == 0;
  }

  boolean holdsIntegers() {
    return numbers > 0 && numbers == filled && !fractions;
  }

  /** Whether its numbers are like the postal code 01067. */
  public boolean holdsNumericCodes() {
    return kind() == Kind.NUMBER && zeroPadded && !fractions;
  }

  /** Whether it mixes whole numbers with more words like A10 than mistyping explains. */
  boolean holdsMixedCodes() {
    return kind() == Kind.NUMBER
        && !fractions
        && !units
        && words > 0
        && codeWords == words
        && (zeroPadded || 10 * words >= filled);
  }

  /** Returns whether it mixes a few whole numbers with a recurring word, like 1, 2 and 3+. */
  boolean holdsMixedLevels() {
    return kind() == Kind.NUMBER && holdsFewIntegers() && !units && words >= MIN_LEVEL_ROWS;
  }

  /** The number of cells that are not missing. */
  long present() {
    return numbers + dates + words;
  }

  long dates() {
    return dates;
  }

  long placeholderDates() {
    return placeholderDates;
  }

  /** Whether each cell is one more than the last. */
  boolean countsRows() {
    return holdsIntegers() && counting && numbers > 2;
  }

  /** Whether its words are like EU and AS, among which NA is a place. */
  boolean holdsTwoLetterCodes() {
    return words > 0 && codes;
  }

  /** Returns the different words among the file's first rows. */
  List<String> firstWords() {
    return Measures.wordsIn(file.sample(), position, missing);
  }

  @Override
  public String toString() {
    return file.names().isNameless(position) ? "column " + position : super.toString();
  }
}
