package dev.garrison.data.tables.reading;

import com.google.common.base.CharMatcher;
import com.google.common.base.Strings;
import dev.garrison.data.cells.DurationCell;
import dev.garrison.data.cells.DurationUnit;
import dev.garrison.data.cells.IsoDates;
import java.math.BigDecimal;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;

/** Reads a workbook's cells. Only its number format tells a date from a number. One thread. */
final class SheetCells {
  /** Quoted and escaped text, padding, colours, conditions and locales. */
  private static final Pattern DECORATION =
      Pattern.compile("\"[^\"]*+\"|[\\\\_*].|\\[(?![hms]++\\])[^\\]]*+\\]|general|standard");

  /** How a workbook writes characters that XML cannot hold. */
  private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

  /** The serial number of the year 10000. */
  private static final int END_OF_DATES = 2_958_466;

  private enum Shown {
    NUMBER,
    WHOLE,
    DURATION,
    CODE,
    DATE,
    TIME
  }

  private final Map<Integer, Shown> formats = new HashMap<>();
  private final Notes notes;
  private boolean warnedOfFormula;

  SheetCells(Notes notes) {
    this.notes = notes;
  }

  /** The values for {@link StoredCells}, up to the last one that is not blank. */
  Object[] of(org.dhatim.fastexcel.reader.Row row) {
    Object[] values = row.stream().map(cell -> cell == null ? null : value(cell)).toArray();
    int width = values.length;
    while (width > 0 && values[width - 1] == null) {
      width--;
    }
    return Arrays.copyOf(values, width);
  }

  private Object value(Cell cell) {
    if (cell.getValue() instanceof BigDecimal) {
      return number(cell, Double.parseDouble(cell.getRawValue()));
    } else if (cell.getValue() == null && cell.getType() == CellType.FORMULA && !warnedOfFormula) {
      warnedOfFormula = true;
      notes.warn(
          "formulas without a stored result, like %s, count as missing; if they should have one, open the workbook in a spreadsheet program and save it",
          cell.getAddress());
    }
    String text = cell.getText();
    return text.isBlank()
        ? null
        : ESCAPE
            .matcher(text)
            .replaceAll(code ->
                Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
  }

  private Object number(Cell cell, double value) {
    String format = cell.getDataFormatString();
    Shown shown =
        cell.getDataFormatId() == null
            ? Shown.NUMBER
            : formats.computeIfAbsent(cell.getDataFormatId(), id -> shown(id, format));
    if (shown == Shown.CODE && value >= 0 && value == (double) (long) value) {
      return Strings.padStart(Long.toString((long) value), format.length(), '0');
    } else if (shown == Shown.TIME && value >= 0 && value < 1) {
      return DateTimeFormatter.ISO_LOCAL_TIME.format(cell.asDate());
    } else if ((shown == Shown.DATE || shown == Shown.TIME) && Math.abs(value) < END_OF_DATES) {
      return IsoDates.of(cell.asDate(), false);
    } else if ((shown == Shown.DURATION || shown == Shown.WHOLE) && Double.isFinite(value)) {
      return new DurationCell(
          value,
          DurationUnit.DAYS,
          shown == Shown.DURATION ? DurationCell.Source.STATED : DurationCell.Source.POSSIBLE);
    }
    return value;
  }

  private static Shown shown(int id, String format) {
    if (format == null) {
      // The built-in formats of East Asia and Thailand, which a file does not spell out
      if ((id >= 32 && id <= 35) || id == 75 || id == 76 || id == 78 || id == 80) {
        return Shown.TIME;
      }
      return (id >= 27 && id <= 36) || (id >= 50 && id <= 58) || (id >= 71 && id <= 77) || id == 81
          ? Shown.DATE
          : Shown.NUMBER;
    } else if (format.equals("0")) {
      return Shown.WHOLE;
    } else if (format.matches("00+")) {
      return Shown.CODE;
    }
    String bare =
        DECORATION
            .matcher(format.toLowerCase(Locale.ROOT))
            .replaceAll("")
            .replaceAll("s\\.0+", "s");
    // Digits belong to a quantity with a unit, and a bracket to a duration like [h]:mm
    if (bare.matches(".*\\[[hms]++\\].*")) {
      return Shown.DURATION;
    } else if (CharMatcher.anyOf("0#?[").matchesAnyOf(bare)
        || CharMatcher.anyOf("ymdhs").matchesNoneOf(bare)) {
      return Shown.NUMBER;
    }
    return CharMatcher.anyOf("hs").matchesAnyOf(bare) && CharMatcher.anyOf("yd").matchesNoneOf(bare)
        ? Shown.TIME
        : Shown.DATE;
  }
}
