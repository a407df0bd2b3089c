package dev.garrison.data.tables.reading;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.text.UserText;
import dev.garrison.experiments.schema.Notation;
import java.nio.charset.Charset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a user says about how a table's file is written. The rest is found out.
 *
 * @param separator between cells; a space stands for any number of them
 * @param header whether a row holds the columns' names
 * @param skipLines at the top of the file
 * @param literal whether only plain numbers are understood, and nothing is tidied or left out
 * @param sheet of a workbook, by name or position
 * @param fillsMerged whether each row of a workbook's merged cell has its value
 */
public record TableFormat(
    Optional<Character> separator,
    Optional<Boolean> header,
    Notation.Decimal decimal,
    Notation.DateOrder dates,
    Optional<Charset> encoding,
    int skipLines,
    boolean literal,
    Optional<String> sheet,
    boolean fillsMerged) {
  private static final ImmutableMap<String, Notation.Decimal> DECIMALS =
      ImmutableMap.of("point", Notation.Decimal.POINT, "comma", Notation.Decimal.COMMA);
  private static final ImmutableMap<String, Notation.DateOrder> DATE_ORDERS =
      ImmutableMap.of(
          "day-first", Notation.DateOrder.DAY_FIRST, "month-first", Notation.DateOrder.MONTH_FIRST);

  /** Nothing is said. */
  public static final TableFormat AUTO = parse("");

  public TableFormat fillingMerged(boolean fills) {
    return new TableFormat(
        separator, header, decimal, dates, encoding, skipLines, literal, sheet, fills);
  }

  /** The given arguments among those that only some formats have. */
  Stream<String> layoutArguments() {
    return Stream.of(
            separator.map(given -> "separator"),
            encoding.map(given -> "encoding"),
            header.filter(given -> !given).map(given -> "header:false"),
            Optional.of("skip-lines").filter(name -> skipLines > 0),
            sheet.map(given -> "sheet"))
        .flatMap(Optional::stream);
  }

  /**
   * Reads {@code separator:tab,decimal:comma}: arguments as the experiment csv takes them.
   *
   * @throws UserException for an unknown key or value
   */
  public static TableFormat parse(String text) {
    return of(arguments(text));
  }

  public static Map<String, String> arguments(String text) {
    return new LinkedHashMap<>(PluginSpec.parse(text.isBlank() ? "table" : "table," + text).args());
  }

  /** Consumes the arguments. */
  public static TableFormat of(Map<String, String> given) {
    String skip = Optional.ofNullable(given.remove("skip-lines")).orElse("0");
    if (!skip.matches("\\d{1,9}")) {
      throw new UserException("skip-lines: expected a number from 0 on, got \"" + skip + "\"");
    }
    TableFormat format =
        new TableFormat(
            take(given, "separator", Separators.BY_NAME),
            take(given, "header", ImmutableMap.of("true", true, "false", false)),
            take(given, "decimal", DECIMALS).orElse(Notation.Decimal.AUTO),
            take(given, "date-order", DATE_ORDERS).orElse(Notation.DateOrder.AUTO),
            Optional.ofNullable(given.remove("encoding")).map(UserText::encoding),
            Integer.parseInt(skip),
            false,
            Optional.ofNullable(given.remove("sheet")),
            false);
    if (!given.isEmpty()) {
      throw new UserException(
          "unknown argument \"%s\"; known: separator, header, decimal, date-order, encoding, skip-lines, sheet, mapping, accept"
              .formatted(given.keySet().iterator().next()));
    }
    return format;
  }

  private static <T> Optional<T> take(
      Map<String, String> given, String key, Map<String, T> values) {
    Optional<String> word =
        Optional.ofNullable(given.remove(key)).filter(one -> !one.equals("auto"));
    if (word.isPresent() && !values.containsKey(word.get())) {
      throw new UserException(
          "%s: expected one of auto, %s, got \"%s\""
              .formatted(key, String.join(", ", values.keySet()), word.get()));
    }
    return word.map(values::get);
  }

  /** The same with the header settled, unless the user has settled it. */
  public TableFormat orHeader(boolean present) {
    Optional<Boolean> settled = Optional.of(header.orElse(present));
    return new TableFormat(
        separator, settled, decimal, dates, encoding, skipLines, literal, sheet, fillsMerged);
  }
}
