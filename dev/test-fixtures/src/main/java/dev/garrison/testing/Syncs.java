package dev.garrison.testing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.function.Executable;

/** Sees what a {@code FileChannel} forces to the disk, through the JDK's flight recorder. */
public final class Syncs {
  private Syncs() {}

  /** The synced paths in order, relative to the root, with N for a random number. */
  public static List<String> under(Path root, Executable action) throws Throwable {
    Path dump = Files.createTempFile("syncs", ".jfr");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      action.execute();
      recording.stop();
      recording.dump(dump);
      return RecordingFile.readAllEvents(dump).stream()
          .sorted(Comparator.comparing(RecordedEvent::getStartTime))
          .map(event -> Path.of(event.getString("path")))
          .filter(path -> path.startsWith(root))
          .map(path -> root.relativize(path).toString().replaceAll("\\d{6,}", "N"))
          .toList();
    } finally {
      Files.delete(dump);
    }
  }
}
