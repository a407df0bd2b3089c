package dev.garrison.experiments.inference;

import java.nio.ByteBuffer;

/**
 * Reads an image's size from its header, so that too large a one is refused before it is decoded.
 */
final class ImageSize {
  private static final long PNG = 0x89504e470d0a1a0aL;
  private static final int PNG_WIDTH_AT = 16;
  private static final int JPEG = 0xffd8;

  /** The markers of a baseline, an extended and a progressive frame. */
  private static final int FIRST_FRAME = 0xffc0;

  private static final int LAST_FRAME = 0xffc2;

  /** A frame's marker, length and precision precede its height and width. */
  private static final int JPEG_HEIGHT_AT = 5;

  private ImageSize() {}

  /** Returns the number of pixels that a PNG or JPEG file states, and 0 for any other file. */
  static double statedPixels(byte[] file) {
    ByteBuffer bytes = ByteBuffer.wrap(file);
    if (file.length < PNG_WIDTH_AT + Long.BYTES) {
      return 0;
    }
    if (bytes.getLong(0) == PNG) {
      return (double) bytes.getInt(PNG_WIDTH_AT) * bytes.getInt(PNG_WIDTH_AT + Integer.BYTES);
    }
    if (bytes.getChar(0) == JPEG) {
      int at = Character.BYTES;
      while (at + JPEG_HEIGHT_AT + Integer.BYTES <= file.length && file[at] == (byte) 0xff) {
        if (bytes.getChar(at) >= FIRST_FRAME && bytes.getChar(at) <= LAST_FRAME) {
          int height = bytes.getChar(at + JPEG_HEIGHT_AT);
          return (double) height * bytes.getChar(at + JPEG_HEIGHT_AT + Character.BYTES);
        }
        at += Character.BYTES + bytes.getChar(at + Character.BYTES);
      }
    }
    return 0;
  }
}
