package dev.garrison.experiments.datasets;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** CIFAR's files for tests: few images, whose colours follow from their place. */
public final class CifarSamples {
  /** Images per file. */
  static final int COUNT = 3;

  private static final int PLANE = 1024;
  private static final int TAR_BLOCK = 512;

  private CifarSamples() {}

  /** The level of a colour, 0 to 255, in an image whose number is that in all files together. */
  static int level(int image, int row, int column, int channel) {
    return (31 * image + 7 * row + 3 * column + 85 * channel) % 256;
  }

  /** The fine label is the image's number, the coarse one twice that. */
  static byte[] file(CifarKind kind, int first) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (int image = first; image < first + COUNT; image++) {
      if (kind.labelBytes() == 2) {
        out.write(2 * image);
      }
      out.write(image % 10);
      for (int k = 0; k < 3 * PLANE; k++) {
        out.write(level(image, k % PLANE / 32, k % 32, k / PLANE));
      }
    }
    return out.toByteArray();
  }

  /** All files by name. */
  static Map<String, byte[]> files(CifarKind kind) {
    Map<String, byte[]> files = new TreeMap<>();
    for (String name : kind.files()) {
      files.put(name, file(kind, files.size() * COUNT));
    }
    return files;
  }

  /** Writes the files of CIFAR-10 into a folder. */
  public static void write10(Path folder) throws IOException {
    write(folder, CifarKind.CIFAR10);
  }

  /** Writes the files of CIFAR-100 into a folder. */
  public static void write100(Path folder) throws IOException {
    write(folder, CifarKind.CIFAR100);
  }

  static void write(Path folder, CifarKind kind) throws IOException {
    Files.createDirectories(folder);
    for (Map.Entry<String, byte[]> file : files(kind).entrySet()) {
      Files.write(folder.resolve(file.getKey()), file.getValue());
    }
  }

  /** An archive, not compressed. */
  static byte[] tar(Map<String, byte[]> files) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    files.forEach((name, data) -> {
      byte[] header = new byte[TAR_BLOCK];
      put(header, 0, name);
      put(header, 124, "%011o".formatted(data.length));
      header[156] = '0';
      out.writeBytes(header);
      out.writeBytes(data);
      out.writeBytes(new byte[Math.floorMod(-data.length, TAR_BLOCK)]);
    });
    out.writeBytes(new byte[2 * TAR_BLOCK]);
    return out.toByteArray();
  }

  private static void put(byte[] header, int at, String text) {
    System.arraycopy(text.getBytes(US_ASCII), 0, header, at, text.length());
  }

  /** The archive as it is published: in another order, with other files in it. */
  static byte[] archive(CifarKind kind) throws IOException {
    Map<String, byte[]> files = new TreeMap<>((a, b) -> b.compareTo(a));
    files.put(kind.folder() + "/readme.html", "<html>".getBytes(US_ASCII));
    files(kind).forEach((name, data) -> files.put(kind.folder() + "/" + name, data));
    return IdxSamples.gzip(tar(files));
  }

  /** A TFRecord file with images as PNG. */
  static byte[] records(int first) throws IOException {
    List<byte[]> records = new ArrayList<>();
    for (int image = first; image < first + COUNT; image++) {
      BufferedImage picture = new BufferedImage(32, 32, BufferedImage.TYPE_INT_RGB);
      for (int p = 0; p < PLANE; p++) {
        int rgb = 0;
        for (int channel = 0; channel < 3; channel++) {
          rgb = rgb << 8 | level(image, p / 32, p % 32, channel);
        }
        picture.setRGB(p % 32, p / 32, rgb);
      }
      records.add(Pictures.example(Pictures.png(picture), image % 10));
    }
    return Pictures.records(records);
  }
}
