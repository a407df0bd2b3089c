package dev.garrison.cluster.update;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Joiner;
import com.google.common.primitives.Ints;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.Util;

/** Writes a table of numbers and strings, whose first row has the names. */
enum Export {
  /** Nothing is quoted, as by a careless script. */
  CSV {
    @Override
    void write(List<List<Object>> rows, Path file) throws IOException {
      Files.write(file, rows.stream().map(Joiner.on(',')::join).toList());
    }
  },
  XLSX {
    @Override
    void write(List<List<Object>> rows, Path file) throws IOException {
      StringBuilder sheet = new StringBuilder();
      for (int i = 0; i < rows.size(); i++) {
        sheet.append("<row r='%s'>".formatted(i + 1));
        for (int k = 0; k < rows.get(i).size(); k++) {
          Object cell = rows.get(i).get(k);
          sheet
              .append("<c r='%c%s'".formatted('A' + k, i + 1))
              .append(
                  cell instanceof Number
                      ? "><v>" + cell + "</v></c>"
                      : " t='inlineStr'><is><t>" + cell + "</t></is></c>");
        }
        sheet.append("</row>");
      }
      Map<String, String> parts =
          Map.of(
              "[Content_Types].xml",
                  "<Types><Override PartName='/xl/workbook.xml' ContentType='application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml'/></Types>",
              "xl/workbook.xml",
                  "<workbook xmlns:r='http://schemas.openxmlformats.org/officeDocument/2006/relationships'><sheets><sheet name='a' sheetId='1' r:id='a'/></sheets></workbook>",
              "xl/_rels/workbook.xml.rels",
                  "<Relationships><Relationship Id='a' Target='sheet.xml'/></Relationships>",
              "xl/sheet.xml", "<worksheet><sheetData>" + sheet + "</sheetData></worksheet>");
      try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
        for (Map.Entry<String, String> part : parts.entrySet()) {
          zip.putNextEntry(new ZipEntry(part.getKey()));
          zip.write(part.getValue().getBytes(UTF_8));
        }
      }
    }
  },
  /** A column with one string holds only strings. */
  PARQUET {
    @Override
    void write(List<List<Object>> rows, Path file) throws IOException {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      out.writeBytes("PAR1".getBytes(UTF_8));
      int count = rows.size() - 1;
      List<SchemaElement> schema = new ArrayList<>();
      schema.add(new SchemaElement("table").setNum_children(rows.get(0).size()));
      List<ColumnChunk> chunks = new ArrayList<>();
      for (Object name : rows.get(0)) {
        List<Object> cells = rows.stream().skip(1).map(row -> row.get(chunks.size())).toList();
        Type type =
            cells.stream().allMatch(Number.class::isInstance) ? Type.DOUBLE : Type.BYTE_ARRAY;
        ByteBuffer page = ByteBuffer.allocate(64 * count).order(ByteOrder.LITTLE_ENDIAN);
        for (Object cell : cells) {
          if (type == Type.DOUBLE) {
            page.putDouble(Double.parseDouble(cell.toString()));
          } else {
            page.putInt(cell.toString().length()).put(cell.toString().getBytes(UTF_8));
          }
        }
        int start = out.size();
        Util.writePageHeader(
            new PageHeader(PageType.DATA_PAGE, page.position(), page.position())
                .setData_page_header(
                    new DataPageHeader(count, Encoding.PLAIN, Encoding.RLE, Encoding.RLE)),
            out);
        out.write(page.array(), 0, page.position());
        int size = out.size() - start;
        schema.add(
            new SchemaElement(name.toString())
                .setType(type)
                .setRepetition_type(FieldRepetitionType.REQUIRED));
        chunks.add(
            new ColumnChunk(start)
                .setMeta_data(
                    new ColumnMetaData(
                        type,
                        List.of(Encoding.PLAIN),
                        List.of(name.toString()),
                        CompressionCodec.UNCOMPRESSED,
                        count,
                        size,
                        size,
                        start)));
      }
      int start = out.size();
      Util.writeFileMetaData(
          new FileMetaData(1, schema, count, List.of(new RowGroup(chunks, start, count))), out);
      out.writeBytes(Ints.toByteArray(Integer.reverseBytes(out.size() - start)));
      out.writeBytes("PAR1".getBytes(UTF_8));
      Files.write(file, out.toByteArray());
    }
  };

  abstract void write(List<List<Object>> rows, Path file) throws IOException;
}
