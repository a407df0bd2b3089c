package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import com.google.common.io.ByteStreams;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the files of CIFAR's binary versions, from a folder or from their archive. */
final class CifarBinary {

  private static final int PLANE = ImageBlock.SIDE * ImageBlock.SIDE;

  private CifarBinary() {}

  /** Files that a folder lacks. */
  static List<String> missingIn(Path folder, CifarKind kind) {
    return kind.files().stream().filter(name -> !Files.exists(folder.resolve(name))).toList();
  }

  /**
   * Reads all files of a folder, several at a time.
   *
   * @throws UserException if one cannot be read or is not sound
   */
  static ImageBlocks readFolder(Path folder, CifarKind kind) {
    return blocks(kind, AllFiles.map(kind.files(), name -> read(folder.resolve(name), kind)));
  }

  private static ImageBlock read(Path file, CifarKind kind) {
    try (InputStream in = Files.newInputStream(file)) {
      return readRecords(file.toString(), in, Files.size(file), kind);
    } catch (IOException e) {
      throw UserException.unreadable(file, e);
    }
  }

  /**
   * Reads an archive without unpacking it to files.
   *
   * @throws UserException if it cannot be read, is not sound, or lacks a file
   */
  static ImageBlocks readArchive(Path archive, CifarKind kind) {
    Map<String, ImageBlock> found = new HashMap<>();
    try {
      TarArchive.visit(
          archive,
          (path, length, data) -> {
            String name = path.substring(path.lastIndexOf('/') + 1);
            if (kind.files().contains(name)) {
              found.put(name, readRecords(archive + ": " + name, data, length, kind));
            }
          });
    } catch (EOFException e) {
      throw fault(archive, "cut short", kind, e);
    } catch (IOException e) {
      throw fault(archive, "cannot be read: " + Reason.of(e), kind, e);
    }
    for (String name : kind.files()) {
      if (!found.containsKey(name)) {
        throw fault(archive, "has no " + name, kind, null);
      }
    }
    return blocks(kind, kind.files().stream().map(found::get).toList());
  }

  private static ImageBlocks blocks(CifarKind kind, List<ImageBlock> files) {
    int train = kind.train().size();
    return new ImageBlocks(
        ImmutableList.copyOf(files.subList(0, train)),
        ImmutableList.copyOf(files.subList(train, files.size())));
  }

  private static UserException fault(
      Path archive, String problem, CifarKind kind, Throwable cause) {
    return new UserException(archive + ": " + problem, cause)
        .withRemedy("take it anew from " + kind.address());
  }

  /**
   * Reads a whole file. Its records have one or two labels, and then the red, the green and the
   * blue of an image, each row by row.
   *
   * @param name of the file, for messages
   * @param in at its beginning
   * @param length of the file in bytes
   * @throws UserException if it is no such file
   * @throws IOException if it cannot be read or ends before that length
   */
  private static ImageBlock readRecords(String name, InputStream in, long length, CifarKind kind)
      throws IOException {
    byte[] record = new byte[kind.labelBytes() + ImageBlock.BYTES];
    if (length == 0 || length % record.length != 0 || length > Integer.MAX_VALUE) {
      throw damaged(
          name,
          kind,
          "expected images of %d bytes each, got %d bytes".formatted(record.length, length));
    }
    int count = (int) (length / record.length);
    ImageBlock block = new ImageBlock(new byte[count * ImageBlock.BYTES], new byte[count]);
    for (int i = 0; i < count; i++) {
      ByteStreams.readFully(in, record);
      int label = record[kind.labelAt()] & 0xff;
      if (label >= kind.classes()) {
        throw damaged(
            name,
            kind,
            "expected labels 0 to %d, got %d at image %d".formatted(kind.classes() - 1, label, i));
      }
      block.labels()[i] = (byte) label;
      interleave(record, kind.labelBytes(), block.pixels(), i * ImageBlock.BYTES);
    }
    return block;
  }

  private static UserException damaged(String name, CifarKind kind, String problem) {
    return new UserException(
            "%s: damaged, or no file of %s: %s".formatted(name, kind.archive(), problem))
        .withRemedy("take it anew from " + kind.address());
  }

  private static void interleave(byte[] planes, int from, byte[] pixels, int to) {
    for (int pixel = 0; pixel < PLANE; pixel++) {
      for (int channel = 0; channel < ImageBlock.CHANNELS; channel++) {
        pixels[to + pixel * ImageBlock.CHANNELS + channel] = planes[from + channel * PLANE + pixel];
      }
    }
  }
}
