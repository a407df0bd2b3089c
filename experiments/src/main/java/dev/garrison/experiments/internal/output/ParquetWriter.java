package dev.garrison.experiments.internal.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.CountingOutputStream;
import com.google.common.io.LittleEndianDataOutputStream;
import dev.garrison.core.internal.Internal;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Util;

/**
 * Streams a flat table as Parquet. It holds one row group, which has a page per column: plain
 * values under Snappy. Apache's own writer of files needs Hadoop.
 */
@Internal
public final class ParquetWriter implements TableWriter {
  private static final int GROUP_BYTES = 16 << 20;
  private static final String MAGIC = "PAR1";

  private final CountingOutputStream out;
  private final Map<String, OutputColumn.Type> keptTypes;
  private final List<ColumnPage> pages = new ArrayList<>();
  private final List<RowGroup> groups = new ArrayList<>();
  private int rows;
  private long bytes;

  /**
   * The caller calls {@link #finish}, and closes the output.
   *
   * @param keptTypes of the input's columns that are not text
   */
  public ParquetWriter(OutputStream out, Map<String, OutputColumn.Type> keptTypes) {
    this.out = new CountingOutputStream(out);
    this.keptTypes = keptTypes;
  }

  @Override
  public OutputColumn.Type typeOfKept(String name) {
    return keptTypes.getOrDefault(name, OutputColumn.Type.TEXT);
  }

  @Override
  public void header(List<OutputColumn> columns) throws IOException {
    Set<String> names = new HashSet<>();
    for (OutputColumn column : columns) {
      String name = column.name();
      // Classes may share a name, but Parquet's columns may not
      for (int copy = 1; !names.add(name); copy++) {
        name = column.name() + "." + copy;
      }
      pages.add(new ColumnPage(new OutputColumn(name, column.type())));
    }
    out.write(MAGIC.getBytes(UTF_8));
  }

  @Override
  public void row(List<String> cells) throws IOException {
    for (int k = 0; k < cells.size(); k++) {
      pages.get(k).add(cells.get(k));
      bytes += Long.BYTES + cells.get(k).length();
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
    Util.writeFileMetaData(
        new FileMetaData(1, schema, groups.stream().mapToLong(RowGroup::getNum_rows).sum(), groups)
            .setCreated_by("Garrison"),
        out);
    new LittleEndianDataOutputStream(out).writeInt(Math.toIntExact(out.getCount() - start));
    out.write(MAGIC.getBytes(UTF_8));
  }
}
