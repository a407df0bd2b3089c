package dev.garrison.data.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.CountingOutputStream;
import com.google.common.io.LittleEndianDataOutputStream;
import com.google.common.primitives.Bytes;
import dev.garrison.data.parquet.ArrowType;
import dev.garrison.data.parquet.StoredType;
import io.airlift.compress.v3.snappy.SnappyJavaCompressor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.StringType;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.Util;

/** Collects one column's cells of a Parquet row group. */
final class ColumnPage {
  private final OutputColumn column;
  private final Optional<StoredType> stored;
  private final ByteArrayOutputStream values = new ByteArrayOutputStream();
  private final LittleEndianDataOutputStream encoder = new LittleEndianDataOutputStream(values);
  private final BitSet present = new BitSet();
  private final BitSet truths = new BitSet();
  private int rows;
  private int booleans;

  /** Takes a column, and the input's type if that replaces the column's own. */
  ColumnPage(OutputColumn column, Optional<StoredType> stored) {
    this.stored = stored;
    this.column = column;
  }

  /** Returns Arrow's type; empty for a stored type that came without one. */
  Optional<ArrowType> arrowType() {
    if (stored.isPresent()) {
      return stored.get().arrow();
    }
    return Optional.of(
        switch (column.type()) {
          case TEXT -> ArrowType.TEXT;
          case BOOLEAN -> ArrowType.BOOLEAN;
          case LONG -> ArrowType.LONG;
          case FLOAT -> ArrowType.FLOAT;
          case DOUBLE -> ArrowType.DOUBLE;
        });
  }

  SchemaElement element() {
    if (stored.isPresent()) {
      return stored.get().element().deepCopy().setName(column.name());
    }
    SchemaElement element =
        new SchemaElement(column.name())
            .setRepetition_type(FieldRepetitionType.OPTIONAL)
            .setType(
                switch (column.type()) {
                  case TEXT -> Type.BYTE_ARRAY;
                  case BOOLEAN -> Type.BOOLEAN;
                  case LONG -> Type.INT64;
                  case FLOAT -> Type.FLOAT;
                  case DOUBLE -> Type.DOUBLE;
                });
    return column.type() == OutputColumn.Type.TEXT
        ? element
            .setConverted_type(ConvertedType.UTF8)
            .setLogicalType(LogicalType.STRING(new StringType()))
        : element;
  }

  /** Adds a cell, which is null if it has neither a text nor a Parquet input's value. */
  void add(Optional<String> text, Optional<byte[]> plain) throws IOException {
    boolean copied =
        plain.isPresent() && (stored.isPresent() || column.type() == OutputColumn.Type.DOUBLE);
    present.set(rows++, copied || text.isPresent());
    if (copied) {
      copy(plain.get());
    } else if (text.isPresent()) {
      parse(text.get());
    }
  }

  private void copy(byte[] plain) throws IOException {
    if (stored.isEmpty() && plain.length == Float.BYTES) {
      encoder.writeDouble(Float.intBitsToFloat(BytesUtils.bytesToInt(plain)));
    } else if (stored.isPresent() && stored.get().element().getType() == Type.BOOLEAN) {
      truths.set(booleans++, plain[0] != 0);
    } else {
      encoder.write(plain);
    }
  }

  private void parse(String cell) throws IOException {
    switch (column.type()) {
      case TEXT -> {
        byte[] text = cell.getBytes(UTF_8);
        encoder.writeInt(text.length);
        encoder.write(text);
      }
      case BOOLEAN -> truths.set(booleans++, Boolean.parseBoolean(cell));
      case LONG -> encoder.writeLong(Long.parseLong(cell));
      case FLOAT -> encoder.writeFloat(Float.parseFloat(cell));
      case DOUBLE -> encoder.writeDouble(Double.parseDouble(cell));
    }
  }

  /** Writes the cells so far as a chunk of one page, and forgets them. */
  ColumnChunk writeTo(CountingOutputStream out) throws IOException {
    byte[] plain = Bytes.concat(levels(), values.toByteArray(), packed(truths, booleans));
    SnappyJavaCompressor snappy = new SnappyJavaCompressor();
    byte[] packed = new byte[snappy.maxCompressedLength(plain.length)];
    int length = snappy.compress(plain, 0, plain.length, packed, 0, packed.length);
    long start = out.getCount();
    Util.writePageHeader(
        new PageHeader(PageType.DATA_PAGE, plain.length, length)
            .setData_page_header(
                new DataPageHeader(rows, Encoding.PLAIN, Encoding.RLE, Encoding.RLE)),
        out);
    long header = out.getCount() - start;
    out.write(packed, 0, length);
    ColumnMetaData chunk =
        new ColumnMetaData(
            element().getType(),
            List.of(Encoding.PLAIN, Encoding.RLE),
            List.of(column.name()),
            CompressionCodec.SNAPPY,
            rows,
            header + plain.length,
            header + length,
            start);
    values.reset();
    present.clear();
    truths.clear();
    rows = 0;
    booleans = 0;
    return new ColumnChunk(0).setMeta_data(chunk);
  }

  /** Which cells are present: their length in bytes, and then one run of packed bits. */
  private byte[] levels() throws IOException {
    byte[] bits = packed(present, rows);
    ByteArrayOutputStream run = new ByteArrayOutputStream();
    BytesUtils.writeUnsignedVarInt(2 * bits.length + 1, run);
    run.write(bits);
    return Bytes.concat(BytesUtils.intToBytes(run.size()), run.toByteArray());
  }

  private static byte[] packed(BitSet bits, int count) {
    return Arrays.copyOf(bits.toByteArray(), (count + Byte.SIZE - 1) / Byte.SIZE);
  }
}
