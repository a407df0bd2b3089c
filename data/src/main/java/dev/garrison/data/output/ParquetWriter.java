package dev.garrison.data.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.CountingOutputStream;
import com.google.common.io.LittleEndianDataOutputStream;
import dev.garrison.data.parquet.ArrowType;
import dev.garrison.data.parquet.StoredType;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.KeyValue;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Util;

/**
 * Streams a flat table as Parquet. It holds one row group, which has a page per column: plain
 * values under Snappy. Apache's own writer of files needs Hadoop.
 */
public final class ParquetWriter implements TableWriter {
  private static final int GROUP_BYTES = 16 << 20;
  private static final String MAGIC = "PAR1";

  private final CountingOutputStream out;
  private final Set<String> names = new HashSet<>();
  private final List<String> untyped = new ArrayList<>();
  private final List<ColumnPage> pages = new ArrayList<>();
  private final List<RowGroup> groups = new ArrayList<>();
  private int rows;
  private long bytes;

  /** The caller calls {@link #finish}, and closes the output. */
  public ParquetWriter(OutputStream out) {
    this.out = new CountingOutputStream(out);
  }

  @Override
  public void header(List<KeptColumn> kept, List<OutputColumn> own) throws IOException {
    for (KeptColumn column : kept) {
      addPage(column.name(), column.type(), column.stored());
      if (column.stored().isEmpty()) {
        untyped.add(column.name());
      }
    }
    own.forEach(column -> addPage(column.name(), column.type(), Optional.empty()));
    out.write(MAGIC.getBytes(UTF_8));
  }

  private void addPage(String wanted, OutputColumn.Type type, Optional<StoredType> stored) {
    String name = wanted;
    // Classes may share a name, but Parquet's columns may not
    for (int copy = 1; !names.add(name); copy++) {
      name = wanted + "." + copy;
    }
    pages.add(new ColumnPage(new OutputColumn(name, type), stored));
  }

  /** Returns the kept columns that had no Parquet type to copy. */
  public List<String> untypedColumns() {
    return List.copyOf(untyped);
  }

  @Override
  public void row(List<KeptCell> kept, List<String> cells) throws IOException {
    Iterator<ColumnPage> next = pages.iterator();
    for (KeptCell cell : kept) {
      next.next().add(cell.text(), cell.plain());
      bytes += Long.BYTES + cell.text().orElse("").length();
    }
    for (String cell : cells) {
      next.next().add(cell.isEmpty() ? Optional.empty() : Optional.of(cell), Optional.empty());
      bytes += Long.BYTES + cell.length();
    }
    rows++;
    if (bytes >= GROUP_BYTES) {
      writeGroup();
    }
  }

  private void writeGroup() throws IOException {
    List<ColumnChunk> chunks = new ArrayList<>();
    for (ColumnPage page : pages) {
      chunks.add(page.writeTo(out));
    }
    long size =
        chunks.stream().mapToLong(one -> one.getMeta_data().getTotal_uncompressed_size()).sum();
    groups.add(new RowGroup(chunks, size, rows));
    rows = 0;
    bytes = 0;
  }

  /** Writes the last rows and the footer. */
  public void finish() throws IOException {
    if (rows > 0) {
      writeGroup();
    }
    List<SchemaElement> schema = new ArrayList<>();
    schema.add(new SchemaElement("schema").setNum_children(pages.size()));
    pages.forEach(page -> schema.add(page.element()));
    long start = out.getCount();
    FileMetaData footer =
        new FileMetaData(1, schema, groups.stream().mapToLong(RowGroup::getNum_rows).sum(), groups)
            .setCreated_by("Garrison");
    arrowNote().ifPresent(footer::addToKey_value_metadata);
    Util.writeFileMetaData(footer, out);
    new LittleEndianDataOutputStream(out).writeInt(Math.toIntExact(out.getCount() - start));
    out.write(MAGIC.getBytes(UTF_8));
  }

  /** Returns Arrow's schema, if a column needs it. */
  private Optional<KeyValue> arrowNote() {
    Map<String, ArrowType> types = new LinkedHashMap<>();
    pages.forEach(
        page -> page.arrowType().ifPresent(type -> types.put(page.element().getName(), type)));
    return types.size() == pages.size() && types.values().stream().anyMatch(ArrowType::needsNote)
        ? Optional.of(new KeyValue(ArrowSchemaWriter.KEY).setValue(ArrowSchemaWriter.note(types)))
        : Optional.empty();
  }
}
