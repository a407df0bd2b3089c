package dev.garrison.results.records;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tensorflow.proto.Event;
import org.tensorflow.proto.Summary;

/** Reads event files as TensorBoard does. */
public final class EventRecords {
  private EventRecords() {}

  /**
   * The points of every curve in a folder, by tag, in the order in which files and events are.
   *
   * @param folder with event files and anything else
   */
  public static SortedMap<String, List<Point>> curves(Path folder) throws IOException {
    SortedMap<String, List<Point>> curves = new TreeMap<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file :
          files.filter(file -> file.toString().contains("tfevents")).sorted().toList()) {
        for (Event event : read(file)) {
          for (Summary.Value value : event.getSummary().getValueList()) {
            curves
                .computeIfAbsent(value.getTag(), tag -> new ArrayList<>())
                .add(new Point(event.getStep(), value.getSimpleValue()));
          }
        }
      }
    }
    return curves;
  }

  /** Records of length, checksum, bytes, checksum, as TensorFlow frames them. */
  static List<Event> read(Path file) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
    List<Event> events = new ArrayList<>();
    while (bytes.hasRemaining()) {
      byte[] length = new byte[8];
      bytes.get(length);
      assertEquals(masked(length), bytes.getInt());
      byte[] record =
          new byte[(int) ByteBuffer.wrap(length).order(ByteOrder.LITTLE_ENDIAN).getLong()];
      bytes.get(record);
      assertEquals(masked(record), bytes.getInt());
      events.add(Event.parseFrom(record));
    }
    return events;
  }

  private static int masked(byte[] bytes) {
    int crc = Hashing.crc32c().hashBytes(bytes).asInt();
    return Integer.rotateRight(crc, 15) + 0xa282ead8;
  }
}
