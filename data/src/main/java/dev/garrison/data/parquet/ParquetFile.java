package dev.garrison.data.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Strings;
import com.google.common.io.ByteStreams;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.parquet.VersionParser;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.column.impl.ColumnReaderImpl;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.Util;
import org.apache.parquet.io.api.PrimitiveConverter;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type.Repetition;

/** One pass over the rows of one file. It holds a page and a dictionary per column. One thread. */
final class ParquetFile implements Closeable {
  private static final int LARGEST_FOOTER = 64 << 20;
  private static final int TAIL = 8;
  private static final Pattern NAMELESS_INDEX =
      Pattern.compile("__index_level_\\d+__|__null_dask_index__");

  /** A top-level column, with the position of its chunk in each row group. */
  private record Stored(SchemaElement element, int chunk, Decoder decoder) {}

  private final FileChannel file;
  private final FileMetaData footer;
  private final WriterNotes notes;
  private final List<Stored> stored = new ArrayList<>();
  private final Map<String, ColumnType> columns = new LinkedHashMap<>();
  private final Iterator<RowGroup> groups;

  /** Null for a nested column. */
  private final ColumnReader[] readers;

  private long leftInGroup;

  private ParquetFile(FileChannel file) throws IOException {
    this.file = file;
    footer = footer(file);
    Map<String, String> entries = new HashMap<>();
    Stream.ofNullable(footer.getKey_value_metadata())
        .flatMap(List::stream)
        .forEach(entry -> entries.put(entry.getKey(), entry.getValue()));
    notes = new WriterNotes(entries);
    Iterator<SchemaElement> elements = footer.getSchema().listIterator(1);
    int chunk = 0;
    while (elements.hasNext()) {
      SchemaElement element = elements.next();
      String name = element.getName();
      if (!NAMELESS_INDEX.matcher(name).matches()) {
        Decoder decoder = Decoder.of(element, notes);
        stored.add(new Stored(element, chunk, decoder));
        boolean words = decoder.type() != ColumnType.NESTED && notes.isCategorical(name);
        if (columns.put(name, words ? ColumnType.TEXT : decoder.type()) != null) {
          throw new UserException(
              "the name \"%s\" occurs twice; rename one column".formatted(Escape.excerpt(name)));
        }
      }
      chunk += skipChildren(element, elements);
    }
    readers = new ColumnReader[stored.size()];
    groups = footer.getRow_groups().stream().filter(group -> group.getNum_rows() > 0).iterator();
  }

  static ParquetFile open(Path path) throws IOException {
    FileChannel file = FileChannel.open(path);
    try {
      return new ParquetFile(file);
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  static FileMetaData footer(FileChannel file) throws IOException {
    byte[] tail = new byte[TAIL];
    ByteStreams.readFully(
        Channels.newInputStream(file.position(Math.max(0, file.size() - TAIL))), tail);
    String magic = new String(tail, Integer.BYTES, Integer.BYTES, UTF_8);
    int length = ByteBuffer.wrap(tail).order(ByteOrder.LITTLE_ENDIAN).getInt();
    if (magic.equals("PARE")) {
      throw encrypted();
    } else if (!magic.equals("PAR1") || length <= 0 || length > file.size() - TAIL) {
      throw new UserException("is truncated, or not a Parquet file; copy or write it again");
    } else if (length > LARGEST_FOOTER) {
      throw new UserException(
          "its footer is larger than the limit of %d MiB; write it with fewer row groups"
              .formatted(LARGEST_FOOTER >> 20));
    }
    FileMetaData footer =
        Util.readFileMetaData(
            new BufferedInputStream(
                Channels.newInputStream(file.position(file.size() - TAIL - length))));
    if (footer.isSetEncryption_algorithm()) {
      throw encrypted();
    } else if (footer.getRow_groups().stream().anyMatch(group -> group.getNum_rows() < 0)) {
      throw new IOException("a row group has a negative number of rows");
    }
    return footer;
  }

  private static UserException encrypted() {
    return new UserException("is encrypted; write it without encryption");
  }

  /** Returns the number of leaves, each of which has a chunk. */
  static int skipChildren(SchemaElement parent, Iterator<SchemaElement> elements) {
    int leaves = parent.getNum_children() == 0 ? 1 : 0;
    long pending = parent.getNum_children();
    while (pending > 0) {
      int children = elements.next().getNum_children();
      pending += children - 1;
      leaves += children == 0 ? 1 : 0;
    }
    return leaves;
  }

  /** For each column of floating-point or of signed whole numbers, whether it is the latter. */
  Map<String, Boolean> plainNumbers() {
    Map<String, Boolean> found = new HashMap<>();
    for (Stored column : stored) {
      SchemaElement element = column.element();
      ConvertedType meaning = element.getConverted_type();
      boolean whole = element.getType() == Type.INT32 || element.getType() == Type.INT64;
      boolean plain =
          meaning != ConvertedType.DECIMAL
              && meaning != ConvertedType.UINT_64
              && !(element.isSetLogicalType() && element.getLogicalType().isSetDECIMAL())
              && !(element.isSetLogicalType()
                  && element.getLogicalType().isSetINTEGER()
                  && !element.getLogicalType().getINTEGER().isIsSigned()
                  && element.getType() == Type.INT64);
      if (column.decoder().type() == ColumnType.NUMBER
          && plain
          && (whole || element.getType() == Type.FLOAT || element.getType() == Type.DOUBLE)) {
        found.put(element.getName(), whole);
      }
    }
    return found;
  }

  /** Returns how a column is stored; empty if the file lacks it, or has it without a type. */
  Optional<StoredType> storedType(String name) {
    return stored.stream()
        .filter(column ->
            column.element().getName().equals(name)
                && column.decoder().type() != ColumnType.UNKNOWN)
        .findFirst()
        .map(column -> StoredType.of(column.element(), notes));
  }

  /**
   * Makes {@link #next} give these columns' values undecoded, and skip the others as if they were
   * nested.
   */
  void readUndecoded(List<String> names) {
    stored.replaceAll(column -> {
      ColumnType type =
          names.contains(column.element().getName()) ? column.decoder().type() : ColumnType.NESTED;
      return new Stored(
          column.element(), column.chunk(), new Decoder(type, StoredType::plainValue));
    });
  }

  WriterNotes notes() {
    return notes;
  }

  /** In the file's order. */
  Map<String, ColumnType> columns() {
    return columns;
  }

  /** Some writers misstate the total, whereas each row group's count is checked when it is read. */
  long rows() {
    return footer.getRow_groups().stream().mapToLong(RowGroup::getNum_rows).sum();
  }

  /** Writes each value of the next row to its column's place; false at the end. */
  boolean next(Object[] row, int[] places) throws IOException {
    if (leftInGroup == 0) {
      if (!groups.hasNext()) {
        return false;
      }
      start(groups.next());
    }
    leftInGroup--;
    for (int k = 0; k < readers.length; k++) {
      ColumnReader in = readers[k];
      if (in != null) {
        if (in.getCurrentDefinitionLevel() == in.getDescriptor().getMaxDefinitionLevel()) {
          row[places[k]] = stored.get(k).decoder().value().apply(in);
        }
        in.consume();
      }
    }
    return true;
  }

  private void start(RowGroup group) throws IOException {
    leftInGroup = group.getNum_rows();
    VersionParser.ParsedVersion writer = writer(footer);
    for (int k = 0; k < readers.length; k++) {
      Stored column = stored.get(k);
      if (column.decoder().type() != ColumnType.NESTED) {
        ColumnChunk chunk = group.getColumns().get(column.chunk());
        if (chunk.getMeta_data().getNum_values() != leftInGroup) {
          throw new IOException("a column does not have a value for each row");
        }
        readers[k] =
            new ColumnReaderImpl(
                descriptor(column.element()),
                new Pages(file, chunk.getMeta_data()),
                new PrimitiveConverter() {},
                writer);
      }
    }
  }

  /** The library works around the faults of some writers. */
  static VersionParser.ParsedVersion writer(FileMetaData footer) {
    try {
      return VersionParser.parse(Strings.nullToEmpty(footer.getCreated_by()));
    } catch (VersionParser.VersionParseException otherWriter) {
      return new VersionParser.ParsedVersion("unknown", null, null);
    }
  }

  private static ColumnDescriptor descriptor(SchemaElement element) {
    boolean optional = element.getRepetition_type() == FieldRepetitionType.OPTIONAL;
    PrimitiveTypeName type =
        element.getType() == Type.BYTE_ARRAY
            ? PrimitiveTypeName.BINARY
            : PrimitiveTypeName.valueOf(element.getType().name());
    return new ColumnDescriptor(
        new String[] {element.getName()},
        new PrimitiveType(
            optional ? Repetition.OPTIONAL : Repetition.REQUIRED,
            type,
            element.getType_length(),
            element.getName()),
        0,
        optional ? 1 : 0);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
