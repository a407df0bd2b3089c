package dev.garrison.data.parquet;

import com.google.common.io.ByteStreams;
import com.google.common.io.CountingInputStream;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.core.text.Escape;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.Objects;
import java.util.zip.CRC32;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.page.DataPage;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.column.page.DataPageV2;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DataPageHeaderV2;
import org.apache.parquet.format.DictionaryPageHeader;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.Util;

/** The pages of one column in one row group, each read when it is needed. One thread. */
final class Pages implements PageReader {
  private static final int LARGEST_PAGE = 256 << 20;

  private final FileChannel file;
  private final ColumnMetaData chunk;
  private long position;
  private PageHeader header;

  Pages(FileChannel file, ColumnMetaData chunk) {
    this.file = file;
    this.chunk = chunk;
    long dictionary = chunk.getDictionary_page_offset();
    position =
        dictionary > 0
            ? Math.min(dictionary, chunk.getData_page_offset())
            : chunk.getData_page_offset();
  }

  @Override
  public long getTotalValueCount() {
    return chunk.getNum_values();
  }

  @Override
  public DictionaryPage readDictionaryPage() {
    try {
      long start = position;
      byte[] packed = next();
      if (!header.isSetDictionary_page_header()) {
        position = start;
        return null;
      }
      DictionaryPageHeader page = header.getDictionary_page_header();
      if (page.getNum_values() > header.getUncompressed_page_size()) {
        throw new IOException("a dictionary has more values than bytes");
      }
      return new DictionaryPage(
          unpack(chunk.getCodec(), packed, 0), page.getNum_values(), encoding(page.getEncoding()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public DataPage readPage() {
    byte[] packed = UncheckedIo.get(this::next);
    return UncheckedIo.get(
        () -> header.isSetData_page_header_v2() ? secondVersion(packed) : firstVersion(packed));
  }

  private DataPage firstVersion(byte[] packed) throws IOException {
    DataPageHeader page = header.getData_page_header();
    if (page == null) {
      throw new IOException("a page holds no data");
    }
    return new DataPageV1(
        unpack(chunk.getCodec(), packed, 0),
        page.getNum_values(),
        header.getUncompressed_page_size(),
        null,
        encoding(page.getRepetition_level_encoding()),
        encoding(page.getDefinition_level_encoding()),
        encoding(page.getEncoding()));
  }

  /** Here the levels stand before the values, and are never compressed. */
  private DataPage secondVersion(byte[] packed) throws IOException {
    DataPageHeaderV2 page = header.getData_page_header_v2();
    int repetitions = page.getRepetition_levels_byte_length();
    int definitions = page.getDefinition_levels_byte_length();
    Objects.checkFromIndexSize(repetitions, definitions, packed.length);
    return DataPageV2.uncompressed(
        page.getNum_rows(),
        page.getNum_nulls(),
        page.getNum_values(),
        BytesInput.from(packed, 0, repetitions),
        BytesInput.from(packed, repetitions, definitions),
        encoding(page.getEncoding()),
        unpack(
            page.isIs_compressed() ? chunk.getCodec() : CompressionCodec.UNCOMPRESSED,
            packed,
            repetitions + definitions),
        null);
  }

  /** Reads the next header, and returns that page as it is stored. */
  private byte[] next() throws IOException {
    CountingInputStream in =
        new CountingInputStream(
            new BufferedInputStream(Channels.newInputStream(file.position(position))));
    header = Util.readPageHeader(in);
    if (Math.max(header.getCompressed_page_size(), header.getUncompressed_page_size())
        > LARGEST_PAGE) {
      throw new UserException(
          "column %s: a page unpacks to more than the limit of %d MiB; write the file with smaller pages or row groups"
              .formatted(Escape.excerpt(chunk.getPath_in_schema().get(0)), LARGEST_PAGE >> 20));
    }
    byte[] packed = new byte[header.getCompressed_page_size()];
    ByteStreams.readFully(in, packed);
    position += in.getCount();
    if (header.isSetCrc()) {
      CRC32 crc = new CRC32();
      crc.update(packed);
      if ((int) crc.getValue() != header.getCrc()) {
        throw new IOException("a page has a wrong checksum");
      }
    }
    return packed;
  }

  private BytesInput unpack(CompressionCodec codec, byte[] packed, int from) throws IOException {
    return BytesInput.from(
        Codecs.unpack(codec, packed, from, header.getUncompressed_page_size() - from));
  }

  private static Encoding encoding(org.apache.parquet.format.Encoding stored) {
    return Encoding.valueOf(stored.name());
  }
}
