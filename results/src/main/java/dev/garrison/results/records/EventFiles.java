package dev.garrison.results.records;

import com.google.common.collect.Iterables;
import com.google.common.hash.Hashing;
import dev.garrison.core.files.Durable;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.tensorflow.proto.Event;
import org.tensorflow.proto.Summary;

/**
 * Reads, writes and shortens TensorBoard event files. A record has the length of its event (8
 * bytes), the length's checksum (4 bytes), the event, and the event's checksum (4 bytes).
 */
final class EventFiles {
  /** The start of every event file's name. */
  static final String PREFIX = "events.out.tfevents.";

  private static final int LENGTH = Long.BYTES;
  private static final int CHECKSUM = Integer.BYTES;

  private EventFiles() {}

  /**
   * Removes a run's events of later steps, since the run makes these steps again. Leaves files of
   * other programs and runs in the same folder alone.
   *
   * @param run the run's folder; event files of a run in there belong to this run, even if the
   *     folder was moved
   * @param lastStep last step whose events stay; -1 for a new run, which has no files in other
   *     folders
   * @return the last remaining step of each of the run's tags
   */
  static Map<String, Long> cutBack(Path folder, Path run, long lastStep) throws IOException {
    Map<String, Long> ends = new HashMap<>();
    if (!Files.isDirectory(folder)) {
      return ends;
    }
    boolean isRuns = Files.isDirectory(run) && Files.isSameFile(folder, run);
    try (DirectoryStream<Path> files = list(folder)) {
      for (Path file : files) {
        String writer = writer(file);
        if (isRuns ? !writer.isEmpty() : lastStep >= 0 && writer.equals(name(run))) {
          cutBack(file, lastStep, ends);
        }
      }
    }
    return ends;
  }

  /** The number of event files in a folder, whoever wrote them. */
  static int count(Path folder) throws IOException {
    try (DirectoryStream<Path> files = list(folder)) {
      return Iterables.size(files);
    }
  }

  private static DirectoryStream<Path> list(Path folder) throws IOException {
    return Files.newDirectoryStream(folder, PREFIX + "*");
  }

  /** Writes one record. */
  static void write(Event event, OutputStream to) throws IOException {
    byte[] content = event.toByteArray();
    byte[] length = number(LENGTH).putLong(content.length).array();
    to.write(length);
    to.write(checksum(length));
    to.write(content);
    to.write(checksum(content));
  }

  /**
   * The masked CRC-32C of the format: the bits are rotated and a constant is added, since a plain
   * CRC is weak for data that contain their own CRC.
   */
  private static byte[] checksum(byte[] bytes) {
    int sum = Hashing.crc32c().hashBytes(bytes).asInt();
    return number(CHECKSUM).putInt(Integer.rotateRight(sum, 15) + 0xa282ead8).array();
  }

  private static ByteBuffer number(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** The name of the run that wrote a file; empty if another program wrote it. */
  private static String writer(Path file) throws IOException {
    String[] writer = {""};
    read(
        file,
        (record, event) -> {
          if (event.hasSessionLog()) {
            writer[0] = event.getSessionLog().getMsg();
          }
        });
    return writer[0];
  }

  /** The name by which a run marks its event files. */
  static String name(Path run) {
    return "garrison, " + run.toAbsolutePath().normalize();
  }

  private static void cutBack(Path file, long step, Map<String, Long> ends) throws IOException {
    // Named without "tfevents": TensorBoard reads every file with that in its name
    Path temporary = Durable.temporary(file.resolveSibling("events"));
    boolean[] less = {false};
    try (OutputStream kept = new BufferedOutputStream(Files.newOutputStream(temporary))) {
      read(
          file,
          (record, event) -> {
            if (event.hasSummary() && event.getStep() > step) {
              less[0] = true;
            } else {
              kept.write(record);
              for (Summary.Value value : event.getSummary().getValueList()) {
                ends.merge(value.getTag(), event.getStep(), Math::max);
              }
            }
          });
    }
    if (less[0]) {
      Durable.publish(temporary, file);
    } else {
      Files.delete(temporary);
    }
  }

  /** Receives every event. */
  private interface EachEvent {
    void accept(byte[] record, Event event) throws IOException;
  }

  /** Reads all complete events: a killed process may leave the last one incomplete. */
  private static void read(Path file, EachEvent each) throws IOException {
    long most = Files.size(file);
    try (DataInputStream bytes =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      while (true) {
        byte[] head = new byte[LENGTH + CHECKSUM];
        bytes.readFully(head);
        long length = ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN).getLong();
        if (length < 0 || length > most) {
          return;
        }
        byte[] record = new byte[head.length + (int) length + CHECKSUM];
        System.arraycopy(head, 0, record, 0, head.length);
        bytes.readFully(record, head.length, record.length - head.length);
        each.accept(record, Event.parseFrom(ByteBuffer.wrap(record, head.length, (int) length)));
      }
    } catch (EOFException e) {
      // The last event is incomplete; those before it count.
    }
  }
}
