package dev.garrison.data.tables.reading;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import dev.garrison.core.files.UncheckedIo;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** Finds what separates a file's cells. */
public final class Separators {
  /** In the order of preference: a semicolon goes before a comma, which may be a decimal mark. */
  public static final ImmutableMap<String, Character> BY_NAME =
      ImmutableMap.of("tab", '\t', "semicolon", ';', "comma", ',', "pipe", '|', "space", ' ');

  /** How many rows are looked at. */
  static final int ROWS = 100;

  private static final int RUN = 3;
  private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");

  private Separators() {}

  /**
   * How well a separator fits.
   *
   * @param rows that have the commonest width above 1
   * @param start the first row of a run of these
   */
  private record Fit(char separator, int rows, int start) {}

  /**
   * Of the separators that give many rows one width, that whose table begins first.
   *
   * @param expected names of columns, in which a space separates nothing
   */
  static char of(String head, List<String> expected) {
    List<Fit> fits =
        BY_NAME.values().stream()
            .filter(sign -> sign != ' ' && head.indexOf(sign) >= 0)
            .map(sign -> fit(head, sign))
            .toList();
    int most = fits.stream().mapToInt(Fit::rows).max().orElse(0);
    if (most == 0) {
      Fit spaces = fit(head, ' ');
      String first = ColumnNames.key(head.strip().lines().findFirst().orElse(""));
      boolean oneName = expected.stream().map(ColumnNames::key).anyMatch(first::equals);
      boolean quotedNames = first.startsWith("\"") && first.contains("\" \"");
      return quotedNames || (!oneName && spaces.rows() > 1 && spaces.start() == 0) ? ' ' : ',';
    }
    return fits.stream()
        .filter(fit -> 2 * fit.rows() >= most)
        .min(Comparator.comparingInt(Fit::start))
        .orElseThrow()
        .separator();
  }

  /** The literal reading looks at one line. */
  static char ofFirstLine(String head) {
    String bare = QUOTED.matcher(head.lines().findFirst().orElse("")).replaceAll("");
    return bare.indexOf('\t') >= 0 ? '\t' : bare.indexOf(';') >= 0 ? ';' : ',';
  }

  private static Fit fit(String head, char separator) {
    List<Integer> widths = widths(head, separator);
    int usual = commonest(widths.stream().filter(width -> width > 1).toList());
    int rows = Collections.frequency(widths, usual);
    // A lone row with the sign in it, among others without, is no table
    int start =
        Collections.indexOfSubList(
            widths, Collections.nCopies(Math.min(RUN, Math.max(2, rows)), usual));
    return new Fit(separator, rows, start < 0 ? ROWS : start);
  }

  private static List<Integer> widths(String head, char separator) {
    List<Integer> widths = new ArrayList<>();
    Iterator<CSVRecord> records = parser(new StringReader(head), separator).iterator();
    try {
      while (widths.size() < ROWS && records.hasNext()) {
        List<String> cells = cells(records.next(), separator);
        if (cells.size() > 1 || !String.join("", cells).isBlank()) {
          widths.add(cells.size());
        }
      }
      return widths;
    } catch (UncheckedIOException quotesDoNotFit) {
      // The rows so far count; if this separator wins, reading the file reports the quotes
      return widths;
    }
  }

  /** The earliest of the most frequent values; 0 of none. */
  static int commonest(List<Integer> values) {
    Multiset<Integer> counts = LinkedHashMultiset.create(values);
    return counts.elementSet().stream().max(Comparator.comparingInt(counts::count)).orElse(0);
  }

  static CSVParser parser(Reader text, char separator) {
    CSVFormat format =
        CSVFormat.DEFAULT.builder().setDelimiter(separator).setIgnoreSurroundingSpaces(true).get();
    return UncheckedIo.get(CSVParser.builder().setFormat(format).setReader(text)::get);
  }

  /** A list whose cells can be replaced. */
  static List<String> cells(CSVRecord record, char separator) {
    return Arrays.asList(
        separator == ' '
            ? record.stream().filter(cell -> !cell.isEmpty()).toArray(String[]::new)
            : record.values());
  }
}
