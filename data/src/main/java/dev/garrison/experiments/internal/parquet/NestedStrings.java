package dev.garrison.experiments.internal.parquet;

import dev.garrison.core.internal.Internal;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.column.impl.ColumnReaderImpl;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.io.api.PrimitiveConverter;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Types;

/** Reads string fields within the structs of a Parquet file, such as a Delta Lake checkpoint. */
@Internal
public final class NestedStrings {
  private NestedStrings() {}

  /**
   * Passes each row to a consumer, as a map without the fields that are null or absent.
   *
   * @param fields dotted paths like {@code add.path}, which lead through no list or map
   * @throws IOException also if the file is damaged
   */
  public static void read(Path path, Set<String> fields, Consumer<Map<String, String>> rows)
      throws IOException {
    try (FileChannel file = FileChannel.open(path)) {
      FileMetaData footer = ParquetFile.footer(file);
      for (RowGroup group : footer.getRow_groups()) {
        Map<String, ColumnReader> readers = new HashMap<>();
        for (ColumnChunk chunk : group.getColumns()) {
          List<String> names = chunk.getMeta_data().getPath_in_schema();
          String field = String.join(".", names);
          if (fields.contains(field) && group.getNum_rows() > 0) {
            if (chunk.getMeta_data().getNum_values() != group.getNum_rows()) {
              throw new IOException(path + " lacks values of " + field);
            }
            readers.put(
                field,
                new ColumnReaderImpl(
                    descriptor(footer, names),
                    new Pages(file, chunk.getMeta_data()),
                    new PrimitiveConverter() {},
                    ParquetFile.writer(footer)));
          }
        }
        for (long row = 0; row < group.getNum_rows() && !readers.isEmpty(); row++) {
          rows.accept(nextRow(readers));
        }
      }
    } catch (RuntimeException e) {
      // The decoders answer damage with any unchecked exception
      throw new IOException(path + " is damaged", e);
    }
  }

  private static Map<String, String> nextRow(Map<String, ColumnReader> readers) {
    Map<String, String> row = new HashMap<>();
    readers.forEach(
        (field, in) -> {
          if (in.getCurrentDefinitionLevel() == in.getDescriptor().getMaxDefinitionLevel()) {
            row.put(field, in.getBinary().toStringUsingUTF8());
          }
          in.consume();
        });
    return row;
  }

  /** Describes a field. Its definition level is the number of optional elements on its path. */
  private static ColumnDescriptor descriptor(FileMetaData footer, List<String> names) {
    Iterator<SchemaElement> elements = footer.getSchema().listIterator(1);
    int level = 0;
    for (String name : names) {
      SchemaElement element = elements.next();
      while (!element.getName().equals(name)) {
        ParquetFile.skipChildren(element, elements);
        element = elements.next();
      }
      level += element.getRepetition_type() == FieldRepetitionType.OPTIONAL ? 1 : 0;
    }
    return new ColumnDescriptor(
        names.toArray(String[]::new),
        Types.optional(PrimitiveTypeName.BINARY).named(names.get(names.size() - 1)),
        0,
        level);
  }
}
