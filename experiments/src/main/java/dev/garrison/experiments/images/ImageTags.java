package dev.garrison.experiments.images;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;

/**
 * What a JPEG or PNG file says about how it is displayed.
 *
 * @param orientation as in EXIF, from 1 (upright) to 8
 * @param transparent whether it is a PNG image that may have transparent pixels
 */
public record ImageTags(int orientation, boolean transparent) {
  /** An upright and opaque image. */
  public static final ImageTags PLAIN = new ImageTags(1, false);

  private static final int JPEG = 0xffd8;
  private static final int APP1 = 0xffe1;
  private static final int START_OF_SCAN = 0xffda;
  private static final int PNG = 0x8950;
  private static final int COLOUR_TYPE_AT = 9;
  private static final int HAS_ALPHA = 4;
  private static final int LONGEST_EXIF = 1 << 16;
  private static final String EXIF = "Exif\0\0";
  private static final int ORIENTATION_TAG = 0x112;
  private static final int ENTRY_BYTES = 12;

  /** Reads up to a file's pixels. A damaged file counts as plain, and its decoder reports it. */
  public static ImageTags read(Path file) {
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      return switch (in.readUnsignedShort()) {
        case JPEG -> jpeg(in);
        case PNG -> png(in);
        default -> PLAIN;
      };
    } catch (IOException e) {
      LogManager.getLogger().debug("{}: its tags cannot be read", file, e);
      return PLAIN;
    }
  }

  private static ImageTags jpeg(DataInputStream in) throws IOException {
    for (int marker = in.readUnsignedShort();
        marker >> 8 == 0xff && marker != START_OF_SCAN;
        marker = in.readUnsignedShort()) {
      byte[] segment = in.readNBytes(Math.max(0, in.readUnsignedShort() - Short.BYTES));
      if (marker == APP1 && new String(segment, ISO_8859_1).startsWith(EXIF)) {
        return new ImageTags(
            orientationIn(ByteBuffer.wrap(segment).position(EXIF.length()).slice()), false);
      }
    }
    return PLAIN;
  }

  private static ImageTags png(DataInputStream in) throws IOException {
    in.skipNBytes(Long.BYTES - Short.BYTES);
    int orientation = 1;
    boolean transparent = false;
    while (true) {
      long length = Integer.toUnsignedLong(in.readInt());
      String type = new String(in.readNBytes(4), ISO_8859_1);
      if (type.equals("IDAT")) {
        return new ImageTags(orientation, transparent);
      }
      byte[] chunk = in.readNBytes((int) Math.min(length, LONGEST_EXIF));
      transparent |=
          type.equals("tRNS")
              || (type.equals("IHDR")
                  && chunk.length > COLOUR_TYPE_AT
                  && (chunk[COLOUR_TYPE_AT] & HAS_ALPHA) != 0);
      if (type.equals("eXIf")) {
        orientation = orientationIn(ByteBuffer.wrap(chunk));
      }
      // The rest of the chunk, and its checksum
      in.skipNBytes(length - chunk.length + Integer.BYTES);
    }
  }

  /** Looks through the first directory of a TIFF structure. */
  private static int orientationIn(ByteBuffer tiff) {
    if (tiff.limit() < Long.BYTES) {
      return 1;
    }
    tiff.order(tiff.get(0) == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
    int directory = tiff.getInt(4);
    if (directory < 0 || directory > tiff.limit() - Short.BYTES) {
      return 1;
    }
    int first = directory + Short.BYTES;
    int entries = Math.min(tiff.getChar(directory), (tiff.limit() - first) / ENTRY_BYTES);
    return IntStream.range(0, entries)
        .map(k -> first + k * ENTRY_BYTES)
        .filter(at -> tiff.getChar(at) == ORIENTATION_TAG)
        .map(at -> tiff.getChar(at + 8))
        .filter(value -> value >= 1 && value <= 8)
        .findFirst()
        .orElse(1);
  }
}
