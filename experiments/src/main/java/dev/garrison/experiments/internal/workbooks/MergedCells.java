package dev.garrison.experiments.internal.workbooks;

import dev.garrison.core.internal.Internal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.dhatim.fastexcel.reader.CellAddress;
import org.dhatim.fastexcel.reader.Sheet;

/**
 * Gives a merged cell's value to each of its rows. pandas merges the equal neighbours in an index,
 * so whether a row has its value would otherwise depend on the row above. One thread.
 */
@Internal
public final class MergedCells {
  private record Place(long row, int column) {}

  private record Span(Object value, long lastRow) {}

  /** By the first cell of each range. */
  private final Map<Place, Long> lastRows = new HashMap<>();

  private final Map<Integer, Span> open = new HashMap<>();

  /** Takes a pass of its own, since a sheet lists the ranges after its rows. */
  public MergedCells(Path workbook, Sheet sheet) throws IOException {
    try (ZipFile zip = new ZipFile(workbook.toFile(), StandardCharsets.ISO_8859_1)) {
      List<String> parts = new ArrayList<>();
      forEach(
          zip,
          ".*workbook\\d*\\.xml\\.rels",
          "Relationship",
          link -> {
            if (sheet.getId().equals(link.getAttributeValue(null, "Id"))) {
              parts.add(link.getAttributeValue(null, "Target").replaceFirst("^/", ""));
            }
          });
      for (String part : parts) {
        forEach(
            zip,
            "(.*/)?" + Pattern.quote(part),
            "mergeCell",
            range -> add(range.getAttributeValue(null, "ref")));
      }
    } catch (XMLStreamException e) {
      throw new IOException(e);
    }
  }

  private static void forEach(
      ZipFile zip, String part, String element, Consumer<XMLStreamReader> action)
      throws IOException, XMLStreamException {
    ZipEntry entry =
        zip.stream()
            .filter(one -> one.getName().replace('\\', '/').matches("(?i)" + part))
            .findFirst()
            .orElseThrow(() -> new IOException("a part is missing"));
    XMLInputFactory factory = XMLInputFactory.newFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    try (InputStream in = zip.getInputStream(entry)) {
      XMLStreamReader xml = factory.createXMLStreamReader(in);
      while (xml.hasNext()) {
        if (xml.next() == XMLStreamReader.START_ELEMENT && xml.getLocalName().equals(element)) {
          action.accept(xml);
        }
      }
    }
  }

  private void add(String range) {
    int colon = range.indexOf(':');
    if (colon > 0) {
      CellAddress first = new CellAddress(range.substring(0, colon));
      lastRows.put(
          new Place(first.getRow() + 1L, first.getColumn()),
          new CellAddress(range.substring(colon + 1)).getRow() + 1L);
    }
  }

  /**
   * A row's values with those of the ranges that reach into it. A row without a value of its own
   * stays empty, or an example that is two rows high would count twice.
   *
   * @param row from 1 on, and higher in each call
   * @param values up to the last one that is not null
   */
  public Object[] fill(long row, Object[] values) {
    if (lastRows.isEmpty() || values.length == 0) {
      return values;
    }
    open.values().removeIf(span -> span.lastRow() < row);
    for (int k = 0; k < values.length; k++) {
      Long last = lastRows.get(new Place(row, k));
      if (last != null && values[k] != null) {
        open.put(k, new Span(values[k], last));
      }
    }
    Object[] filled =
        Arrays.copyOf(
            values, open.keySet().stream().mapToInt(k -> k + 1).reduce(values.length, Math::max));
    open.forEach((k, span) -> filled[k] = span.value());
    return filled;
  }
}
