package dev.garrison.data.parquet;

import com.google.common.base.Preconditions;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.column.impl.ColumnReaderImpl;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Type;
import org.apache.parquet.io.api.PrimitiveConverter;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Types;

/** Reads fields within the structs of a Parquet file as strings, such as a Delta checkpoint's. */
public final class NestedStrings {
  private NestedStrings() {}

  /**
   * Passes each row to a consumer, without the fields that are null or absent. A string or an int
   * has one value, a list has its elements, and a map has its keys and values in turn. A null
   * within a list or map is an empty string.
   *
   * @param fields dotted paths like {@code add.path}, which lead through no list or map
   * @throws IOException also if the file is damaged
   */
  public static void read(
      Path path, Set<String> fields, Consumer<ListMultimap<String, String>> rows)
      throws IOException {
    try (FileChannel file = FileChannel.open(path)) {
      FileMetaData footer = ParquetFile.footer(file);
      for (RowGroup group : footer.getRow_groups()) {
        ListMultimap<String, Leaf> leaves = ArrayListMultimap.create();
        for (ColumnChunk chunk : group.getColumns()) {
          String dotted = String.join(".", chunk.getMeta_data().getPath_in_schema()) + ".";
          for (String field : fields) {
            if (dotted.startsWith(field + ".") && group.getNum_rows() > 0) {
              leaves.put(field, new Leaf(file, footer, chunk.getMeta_data()));
            }
          }
        }
        for (long row = 0; row < group.getNum_rows() && !leaves.isEmpty(); row++) {
          rows.accept(nextRow(leaves));
        }
        if (leaves.values().stream().anyMatch(leaf -> leaf.remaining != 0)) {
          throw new IOException(path + " has more values than rows");
        }
      }
    } catch (RuntimeException e) {
      // The decoders answer damage with any unchecked exception
      throw new IOException(path + " is damaged", e);
    }
  }

  /**
   * Returns the names of all top-level columns.
   *
   * @throws IOException also if the file is damaged
   */
  public static List<String> columns(Path path) throws IOException {
    try (FileChannel file = FileChannel.open(path)) {
      List<String> names = new ArrayList<>();
      Iterator<SchemaElement> elements = ParquetFile.footer(file).getSchema().listIterator(1);
      while (elements.hasNext()) {
        SchemaElement element = elements.next();
        names.add(element.getName());
        ParquetFile.skipChildren(element, elements);
      }
      return names;
    } catch (RuntimeException e) {
      throw new IOException(path + " is damaged", e);
    }
  }

  private static ListMultimap<String, String> nextRow(ListMultimap<String, Leaf> leaves) {
    ListMultimap<String, String> row = ArrayListMultimap.create();
    for (String field : leaves.keySet()) {
      List<List<String>> columns = leaves.get(field).stream().map(Leaf::next).toList();
      for (int entry = 0; entry < columns.get(0).size(); entry++) {
        for (List<String> column : columns) {
          row.put(field, column.get(entry));
        }
      }
    }
    return row;
  }

  /** One chunk of a primitive column. Not thread-safe. */
  private static final class Leaf {
    private final ColumnReader reader;
    private final boolean holdsInts;

    /** The definition level from which a row has an entry here, even if that entry is null. */
    private final int entryLevel;

    private long remaining;

    Leaf(FileChannel file, FileMetaData footer, ColumnMetaData chunk) throws IOException {
      List<String> names = chunk.getPath_in_schema();
      Iterator<SchemaElement> elements = footer.getSchema().listIterator(1);
      int repetition = 0;
      int definition = 0;
      int repeatedAt = 0;
      for (String name : names) {
        SchemaElement element = elements.next();
        while (!element.getName().equals(name)) {
          ParquetFile.skipChildren(element, elements);
          element = elements.next();
        }
        definition += element.getRepetition_type() == FieldRepetitionType.REQUIRED ? 0 : 1;
        if (element.getRepetition_type() == FieldRepetitionType.REPEATED) {
          repetition++;
          repeatedAt = definition;
        }
      }
      entryLevel = repetition > 0 ? repeatedAt : definition;
      holdsInts = chunk.getType() == Type.INT32;
      remaining = chunk.getNum_values();
      PrimitiveType type =
          Types.optional(holdsInts ? PrimitiveTypeName.INT32 : PrimitiveTypeName.BINARY)
              .named(names.get(names.size() - 1));
      reader =
          new ColumnReaderImpl(
              new ColumnDescriptor(names.toArray(String[]::new), type, repetition, definition),
              new Pages(file, chunk),
              new PrimitiveConverter() {},
              ParquetFile.writer(footer));
    }

    /** Returns the next row's entries. Repetition level 0 begins a row. */
    List<String> next() {
      List<String> entries = new ArrayList<>();
      do {
        Preconditions.checkState(remaining > 0, "fewer values than rows");
        int level = reader.getCurrentDefinitionLevel();
        if (level == reader.getDescriptor().getMaxDefinitionLevel()) {
          entries.add(
              holdsInts
                  ? Integer.toString(reader.getInteger())
                  : reader.getBinary().toStringUsingUTF8());
        } else if (level >= entryLevel) {
          entries.add("");
        }
        reader.consume();
        remaining--;
      } while (remaining > 0 && reader.getCurrentRepetitionLevel() > 0);
      return entries;
    }
  }
}
