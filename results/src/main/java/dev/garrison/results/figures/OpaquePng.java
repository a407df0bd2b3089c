package dev.garrison.results.figures;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.primitives.Ints;
import java.awt.image.BufferedImage;
import java.awt.image.DataBufferByte;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * Encodes an image without transparency as a PNG file. ImageIO copies each sample four times on its
 * way, which takes longer than a short run trains.
 */
final class OpaquePng {
  private static final byte[] SIGNATURE = {(byte) 0x89, 'P', 'N', 'G', '\r', '\n', 0x1a, '\n'};

  /** Eight bits per sample, RGB, deflated, a filter byte per row, not interlaced. */
  private static final byte[] PIXEL_FORMAT = {8, 2, 0, 0, 0};

  /** The highest level at which zlib skips over the long runs of a background. */
  private static final int COMPRESSION_LEVEL = 3;

  private OpaquePng() {}

  /** Encodes a whole image of the type {@link BufferedImage#TYPE_3BYTE_BGR}. */
  static byte[] encode(BufferedImage image) throws IOException {
    ByteBuffer header = ByteBuffer.allocate(2 * Integer.BYTES + PIXEL_FORMAT.length);
    header.putInt(image.getWidth()).putInt(image.getHeight()).put(PIXEL_FORMAT);
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    png.write(SIGNATURE);
    writeChunk(png, "IHDR", header.array());
    writeChunk(png, "IDAT", deflatedRows(image));
    writeChunk(png, "IEND", new byte[0]);
    return png.toByteArray();
  }

  private static byte[] deflatedRows(BufferedImage image) throws IOException {
    byte[] bgr = ((DataBufferByte) image.getRaster().getDataBuffer()).getData();
    // The first byte stays 0, which means that the row is not filtered.
    byte[] row = new byte[1 + 3 * image.getWidth()];
    ByteArrayOutputStream deflated = new ByteArrayOutputStream();
    Deflater deflater = new Deflater(COMPRESSION_LEVEL);
    try (OutputStream out = new DeflaterOutputStream(deflated, deflater)) {
      int from = 0;
      for (int y = 0; y < image.getHeight(); y++) {
        for (int to = 1; to < row.length; to += 3, from += 3) {
          row[to] = bgr[from + 2];
          row[to + 1] = bgr[from + 1];
          row[to + 2] = bgr[from];
        }
        out.write(row);
      }
    } finally {
      deflater.end();
    }
    return deflated.toByteArray();
  }

  private static void writeChunk(OutputStream png, String name, byte[] data) throws IOException {
    byte[] type = name.getBytes(US_ASCII);
    CRC32 checksum = new CRC32();
    checksum.update(type);
    checksum.update(data);
    png.write(Ints.toByteArray(data.length));
    png.write(type);
    png.write(data);
    png.write(Ints.toByteArray((int) checksum.getValue()));
  }
}
