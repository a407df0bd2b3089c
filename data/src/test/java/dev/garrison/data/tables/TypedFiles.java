package dev.garrison.data.tables;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableMap;
import com.google.common.io.LittleEndianDataOutputStream;
import com.google.common.primitives.Floats;
import dev.garrison.data.output.OutputColumn;
import dev.garrison.data.output.ParquetWriter;
import dev.garrison.experiments.datasets.CsvTable;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.KeyValue;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Util;

/** Writes small workbooks and Parquet files with the metadata that other programs give them. */
public final class TypedFiles {
  public static final int DATE = 1;
  public static final int ELAPSED = 2;
  public static final int WHOLE = 3;
  public static final int TIME = 4;

  private static final String MAIN = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
  private static final String LINKS =
      "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

  private TypedFiles() {}

  /** A Parquet column, with the change that gives its plain type a meaning. */
  public record Stored(
      String name, OutputColumn.Type type, Consumer<SchemaElement> meaning, IntFunction<?> cell) {
    public Stored(String name, OutputColumn.Type type, IntFunction<?> cell) {
      this(name, type, plain -> {}, cell);
    }
  }

  /** A null is a missing cell. */
  public static Path parquet(
      Path file, int rows, List<Stored> columns, Consumer<FileMetaData> change) throws IOException {
    ByteArrayOutputStream plain = new ByteArrayOutputStream();
    ParquetWriter writer = new ParquetWriter(plain);
    writer.header(
        List.of(), columns.stream().map(one -> new OutputColumn(one.name(), one.type())).toList());
    for (int k = 0; k < rows; k++) {
      int row = k;
      writer.row(
          List.of(),
          columns.stream().map(one -> Objects.toString(one.cell().apply(row), "")).toList());
    }
    writer.finish();
    return withFooter(
        file,
        plain.toByteArray(),
        footer -> {
          for (int k = 0; k < columns.size(); k++) {
            columns.get(k).meaning().accept(footer.getSchema().get(k + 1));
          }
          change.accept(footer);
        });
  }

  /** Writes a Parquet file's bytes with a changed footer. */
  public static Path withFooter(Path file, byte[] bytes, Consumer<FileMetaData> change)
      throws IOException {
    int length = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt(bytes.length - 8);
    int start = bytes.length - 8 - length;
    FileMetaData footer = Util.readFileMetaData(new ByteArrayInputStream(bytes, start, length));
    change.accept(footer);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(bytes, 0, start);
    Util.writeFileMetaData(footer, out);
    new LittleEndianDataOutputStream(out).writeInt(out.size() - start);
    out.write("PAR1".getBytes(UTF_8));
    Files.createDirectories(file.getParent());
    return Files.write(file, out.toByteArray());
  }

  /** Notes some columns as pandas does, each like {@code "name": "a", "numpy_type": "b"}. */
  public static Consumer<FileMetaData> pandas(String... columns) {
    return footer ->
        footer.addToKey_value_metadata(
            new KeyValue("pandas")
                .setValue("{\"columns\": [{" + String.join("}, {", columns) + "}]}"));
  }

  public static String duration(String column, String unit) {
    return "\"name\": \"%s\", \"numpy_type\": \"timedelta64[%s]\"".formatted(column, unit);
  }

  public static String text(String... cells) {
    return Stream.of(cells)
        .map(cell -> "<c t='inlineStr'><is><t>" + cell + "</t></is></c>")
        .collect(Collectors.joining());
  }

  public static String number(Object value, int style) {
    return value == null ? "<c/>" : "<c s='%d'><v>%s</v></c>".formatted(style, value);
  }

  /** Takes each row's cells as XML, and what follows the sheet's rows and the list of sheets. */
  public static Path workbook(
      Path file, String header, int rows, IntFunction<String> row, String inSheet, String inBook)
      throws IOException {
    String cells =
        IntStream.range(0, rows).mapToObj(row).collect(Collectors.joining("</row><row>"));
    Map<String, String> parts =
        ImmutableMap.of(
            "[Content_Types].xml",
            "<Types><Override PartName='/xl/workbook.xml' ContentType='%1$ssheet.main+xml'/><Override PartName='/xl/styles.xml' ContentType='%1$sstyles+xml'/></Types>"
                .formatted("application/vnd.openxmlformats-officedocument.spreadsheetml."),
            "xl/_rels/workbook.xml.rels",
            "<Relationships><Relationship Id='a' Target='worksheets/sheet1.xml'/></Relationships>",
            "xl/workbook.xml",
            "<workbook xmlns='%s' xmlns:r='%s'><sheets><sheet name='A' sheetId='1' r:id='a'/></sheets>%s</workbook>"
                .formatted(MAIN, LINKS, inBook),
            "xl/styles.xml",
            "<styleSheet><cellXfs><xf numFmtId='0'/><xf numFmtId='22'/><xf numFmtId='46'/><xf numFmtId='1'/><xf numFmtId='21'/></cellXfs></styleSheet>",
            "xl/worksheets/sheet1.xml",
            "<worksheet xmlns='%s'><sheetData><row>%s</row><row>%s</row></sheetData>%s</worksheet>"
                .formatted(MAIN, header, cells, inSheet));
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (Map.Entry<String, String> part : parts.entrySet()) {
        zip.putNextEntry(new ZipEntry(part.getKey()));
        zip.write(part.getValue().getBytes(UTF_8));
      }
    }
    return file;
  }

  /** What a model sees of a file, and what its user is told. */
  public record Encoded(List<Float> inputs, List<String> notes) {}

  /** Reads a file as a prediction does, under the text of a table's schema. */
  public static Encoded encode(CsvTable trained, Path file) {
    return encode(json(trained), file);
  }

  public static Encoded encode(String json, Path file) {
    return encode(json, file, "");
  }

  public static Encoded encode(String json, Path file, String arguments) {
    Schema schema = Schema.parse(json, "schema");
    int width = schema.shape().features();
    float[] inputs = new float[1000 * width];
    try (TableReader reader =
        TableReader.open(
            file, schema, SchemaAnnotations.parse(json, "schema"), arguments, Optional.empty())) {
      int rows = reader.read(inputs, 1000);
      return new Encoded(Floats.asList(inputs).subList(0, rows * width), reader.notes());
    }
  }

  public static String json(CsvTable table) {
    return table.split().train().annotations().toJson(table.schema());
  }
}
