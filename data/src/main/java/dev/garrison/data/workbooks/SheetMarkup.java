package dev.garrison.data.workbooks;

import com.google.common.base.Strings;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import javax.xml.stream.XMLStreamWriter;
import org.dhatim.fastexcel.reader.Sheet;

/**
 * What a sheet's XML holds beyond what the library hands over. It takes a pass of its own, since a
 * sheet lists its merged ranges after its rows.
 */
public final class SheetMarkup {
  /** The library searches all earlier array formulas for each cell. */
  private static final int MOST_ARRAY_FORMULAS = 100;

  private final Path workbook;
  private final List<String> mergedRanges = new ArrayList<>();
  private String part = "";
  private boolean awaitsCalculation;
  private boolean hasIsoDates;
  private int arrayFormulas;

  /** Goes through one sheet of a workbook. */
  public SheetMarkup(Path workbook, Sheet sheet) throws IOException {
    this.workbook = workbook;
    try (ZipFile zip = open()) {
      forEach(
          zip,
          find(zip, ".*workbook\\d*\\.xml\\.rels"),
          link -> {
            if (sheet.getId().equals(link.getAttributeValue(null, "Id"))) {
              part = link.getAttributeValue(null, "Target").replaceFirst("^(\\.*/)+", "");
            }
          });
      ZipEntry cells = find(zip, "(.*/)?" + Pattern.quote(part));
      part = cells.getName();
      forEach(zip, cells, this::note);
      forEach(zip, find(zip, ".*workbook\\d*\\.xml"), this::note);
    } catch (XMLStreamException e) {
      throw new IOException(e);
    }
  }

  private ZipFile open() throws IOException {
    return new ZipFile(workbook.toFile(), StandardCharsets.ISO_8859_1);
  }

  private void note(XMLStreamReader element) {
    switch (element.getLocalName()) {
      case "mergeCell" -> mergedRanges.add(element.getAttributeValue(null, "ref"));
      case "c" -> hasIsoDates |= "d".equals(element.getAttributeValue(null, "t"));
      case "f" -> arrayFormulas += "array".equals(element.getAttributeValue(null, "t")) ? 1 : 0;
      case "calcPr" ->
          awaitsCalculation =
              String.valueOf(element.getAttributeValue(null, "fullCalcOnLoad")).matches("1|true");
      default -> {}
    }
  }

  private static ZipEntry find(ZipFile zip, String name) throws IOException {
    return zip.stream()
        .filter(one -> one.getName().replace('\\', '/').matches("(?i)" + name))
        .findFirst()
        .orElseThrow(() -> new IOException("a part is missing"));
  }

  private static XMLInputFactory parsers() {
    XMLInputFactory factory = XMLInputFactory.newFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    return factory;
  }

  private static void forEach(ZipFile zip, ZipEntry entry, Consumer<XMLStreamReader> action)
      throws IOException, XMLStreamException {
    try (InputStream in = zip.getInputStream(entry)) {
      XMLStreamReader xml = parsers().createXMLStreamReader(in);
      while (xml.hasNext()) {
        if (xml.next() == XMLStreamReader.START_ELEMENT) {
          action.accept(xml);
        }
      }
    }
  }

  /** For one pass over the rows. */
  public MergedCells mergedCells() {
    return new MergedCells(mergedRanges);
  }

  /** Whether the workbook asks to have all its formulas computed when it is opened. */
  public boolean awaitsCalculation() {
    return awaitsCalculation;
  }

  /**
   * A packed copy in memory, if the library would refuse the sheet or take quadratic time. There,
   * ISO dates are strings, and array formulas are ordinary ones with the same stored results.
   */
  public Optional<InputStream> simplified() throws IOException {
    if (!hasIsoDates && arrayFormulas <= MOST_ARRAY_FORMULAS) {
      return Optional.empty();
    }
    ByteArrayOutputStream copy = new ByteArrayOutputStream();
    try (ZipFile zip = open();
        ZipOutputStream out = new ZipOutputStream(copy)) {
      out.setLevel(Deflater.BEST_SPEED);
      for (ZipEntry entry : Collections.list(zip.entries())) {
        out.putNextEntry(new ZipEntry(entry.getName()));
        try (InputStream in = zip.getInputStream(entry)) {
          if (entry.getName().equals(part)) {
            simplify(in, out);
          } else {
            in.transferTo(out);
          }
        }
      }
    } catch (XMLStreamException e) {
      throw new IOException(e);
    }
    return Optional.of(new ByteArrayInputStream(copy.toByteArray()));
  }

  /** The library goes by local names, so the copy needs no namespaces. */
  private static void simplify(InputStream in, OutputStream out) throws XMLStreamException {
    XMLStreamReader xml = parsers().createXMLStreamReader(in);
    XMLStreamWriter copy = XMLOutputFactory.newFactory().createXMLStreamWriter(out, "UTF-8");
    while (xml.hasNext()) {
      switch (xml.next()) {
        case XMLStreamReader.START_ELEMENT -> {
          copy.writeStartElement(xml.getLocalName());
          for (int k = 0; k < xml.getAttributeCount(); k++) {
            String name = xml.getAttributeLocalName(k);
            String value = xml.getAttributeValue(k);
            if (Strings.isNullOrEmpty(xml.getAttributePrefix(k))) {
              copy.writeAttribute(name, name.equals("t") ? simpler(value) : value);
            }
          }
        }
        case XMLStreamReader.END_ELEMENT -> copy.writeEndElement();
        case XMLStreamReader.CHARACTERS, XMLStreamReader.CDATA ->
            copy.writeCharacters(xml.getText());
        default -> {}
      }
    }
    copy.flush();
  }

  private static String simpler(String type) {
    return type.equals("d") ? "str" : type.equals("array") ? "normal" : type;
  }
}
