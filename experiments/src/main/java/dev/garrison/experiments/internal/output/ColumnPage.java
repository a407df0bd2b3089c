package dev.garrison.experiments.internal.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.CountingOutputStream;
import com.google.common.io.LittleEndianDataOutputStream;
import com.google.common.primitives.Bytes;
import io.airlift.compress.snappy.SnappyCompressor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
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

/** Collects one column's cells of a Parquet row group. An empty cell becomes a null. */
final class ColumnPage {
  private final OutputColumn column;
  private final ByteArrayOutputStream values = new ByteArrayOutputStream();
  private final LittleEndianDataOutputStream encoder = new LittleEndianDataOutputStream(values);
  private final BitSet present = new BitSet();
  private final BitSet truths = new BitSet();
  private int rows;
  private int booleans;

  ColumnPage(OutputColumn column) {
    this.column = column;
  }

  SchemaElement element() {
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

  void add(String cell) throws IOException {
    present.set(rows++, !cell.isEmpty());
    if (cell.isEmpty()) {
      return;
    }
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
    SnappyCompressor snappy = new SnappyCompressor();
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
