package dev.garrison.data.parquet;

import dev.garrison.core.UserException;
import io.airlift.compress.v3.Decompressor;
import io.airlift.compress.v3.lz4.Lz4HadoopStreams;
import io.airlift.compress.v3.lz4.Lz4JavaDecompressor;
import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import io.airlift.compress.v3.zstd.ZstdJavaDecompressor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.GZIPInputStream;
import org.apache.parquet.format.CompressionCodec;
import org.brotli.dec.BrotliInputStream;

/** Unpacks pages, and never to more than their stated size. */
final class Codecs {
  private Codecs() {}

  /** Unpacks the bytes from an offset on. */
  static byte[] unpack(CompressionCodec codec, byte[] packed, int from, int size)
      throws IOException {
    if (size == 0) {
      return new byte[0];
    }
    byte[] page = new byte[size];
    InputStream in = new ByteArrayInputStream(packed, from, packed.length - from);
    int length =
        switch (codec) {
          case UNCOMPRESSED -> stream(in, page);
          case GZIP -> stream(new GZIPInputStream(in), page);
          case BROTLI -> stream(new BrotliInputStream(in), page);
          case LZ4 ->
              isFramed(packed, from, size)
                  ? stream(new Lz4HadoopStreams(false, size).createInputStream(in), page)
                  : block(new Lz4JavaDecompressor(), packed, from, page);
          case LZ4_RAW -> block(new Lz4JavaDecompressor(), packed, from, page);
          case SNAPPY -> block(new SnappyJavaDecompressor(), packed, from, page);
          case ZSTD -> block(new ZstdJavaDecompressor(), packed, from, page);
          case LZO ->
              throw new UserException("is compressed with LZO; write it with Snappy or Zstandard");
        };
    if (length != size) {
      throw new IOException("a page does not have its stated size");
    }
    return page;
  }

  /**
   * Hadoop puts the unpacked and the packed length before a block, and other writers do not. A bare
   * block begins with a byte from 16 on, which would make the first of these exceed any page.
   */
  private static boolean isFramed(byte[] packed, int from, int size) {
    return packed.length - from >= 2 * Integer.BYTES
        && Integer.toUnsignedLong(ByteBuffer.wrap(packed).getInt(from)) <= size;
  }

  private static int block(Decompressor codec, byte[] packed, int from, byte[] page) {
    return codec.decompress(packed, from, packed.length - from, page, 0, page.length);
  }

  private static int stream(InputStream in, byte[] page) throws IOException {
    try (in) {
      return in.readNBytes(page, 0, page.length) + (in.read() < 0 ? 0 : 1);
    }
  }
}
