package dev.garrison.data.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Strings;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Orders the names of the files in a table's folder, and parses those of its partitions. */
public final class PartNames {
  private static final Pattern DIGITS = Pattern.compile("\\d+");
  private static final Pattern ESCAPES = Pattern.compile("(?:%\\p{XDigit}{2})++");

  /** Orders names alike on every machine, with part-2 before part-10. */
  public static final Comparator<String> ORDER =
      Comparator.<String, String>comparing(name ->
              DIGITS.matcher(name).replaceAll(number -> Strings.padStart(number.group(), 20, '0')))
          .thenComparing(Comparator.naturalOrder());

  private PartNames() {}

  /** Returns the cells in the folders' names of a relative path like {@code year=2024/part-0}. */
  public static Map<String, String> partition(Path relative) {
    Map<String, String> cells = new LinkedHashMap<>();
    for (int k = 0; k < relative.getNameCount() - 1; k++) {
      String name = relative.getName(k).toString();
      int sign = name.indexOf('=');
      if (sign > 0) {
        String value = name.substring(sign + 1);
        cells.put(
            unescaped(name.substring(0, sign)),
            value.equals("__HIVE_DEFAULT_PARTITION__") ? "" : unescaped(value));
      }
    }
    return cells;
  }

  /** Decodes escapes like {@code %20}, and leaves any other percent sign alone. */
  public static String unescaped(String text) {
    return ESCAPES
        .matcher(text)
        .replaceAll(bytes -> Matcher.quoteReplacement(URLDecoder.decode(bytes.group(), UTF_8)));
  }
}
