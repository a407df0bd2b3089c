package dev.garrison.runner.figures;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/** Encodes an image as PNG. In a fresh JVM, ImageIO needs longer for that than the drawing does. */
final class Png {
  private static final byte[] SIGNATURE = {(byte) 0x89, 'P', 'N', 'G', '\r', '\n', 0x1a, '\n'};

  /** Eight bits each of red, green, blue and alpha, without interlacing. */
  private static final byte[] FORMAT = {8, 6, 0, 0, 0};

  private static final int COMPRESSION = 4;

  private Png() {}

  /** Takes an image of the type {@code TYPE_INT_ARGB}. */
  static byte[] of(BufferedImage image) throws IOException {
    byte[] header =
        Bytes.concat(
            Ints.toByteArray(image.getWidth()), Ints.toByteArray(image.getHeight()), FORMAT);
    return Bytes.concat(
        SIGNATURE, chunk("IHDR", header), chunk("IDAT", rows(image)), chunk("IEND", new byte[0]));
  }

  private static byte[] rows(BufferedImage image) throws IOException {
    int[] pixels = new int[image.getWidth()];
    // The first byte says that the row has no filter
    ByteBuffer row = ByteBuffer.allocate(1 + Integer.BYTES * pixels.length).position(1);
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    Deflater deflater = new Deflater(COMPRESSION);
    try (OutputStream out = new DeflaterOutputStream(packed, deflater)) {
      for (int y = 0; y < image.getHeight(); y++) {
        image.getRaster().getDataElements(0, y, pixels.length, 1, pixels);
        putAlphaLast(pixels);
        row.asIntBuffer().put(pixels);
        out.write(row.array());
      }
    } finally {
      deflater.end();
    }
    return packed.toByteArray();
  }

  private static void putAlphaLast(int[] pixels) {
    for (int x = 0; x < pixels.length; x++) {
      pixels[x] = Integer.rotateLeft(pixels[x], Byte.SIZE);
    }
  }

  private static byte[] chunk(String type, byte[] data) {
    byte[] body = Bytes.concat(type.getBytes(US_ASCII), data);
    CRC32 sum = new CRC32();
    sum.update(body);
    return Bytes.concat(
        Ints.toByteArray(data.length), body, Ints.toByteArray((int) sum.getValue()));
  }
}
