package dev.garrison.cloud;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Reason;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Amazon may list a machine minutes after it was ordered. Until then a note beside the cluster's
 * file tells later commands to wait for it. One thread.
 */
final class Orders {
  /** Machines that are not listed after this long were never started. */
  private static final Duration LONGEST_DELAY = Duration.ofMinutes(5);

  /**
   * Of {@code cluster}, {@code count} machines beside the {@code earlier} ones were ordered at
   * {@code time}, in seconds since 1970.
   */
  private record Note(String cluster, long time, List<String> earlier, int count) {}

  private static final StoredJson<Note> JSON =
      new StoredJson<>(Note.class, StoredFormat.ORDER, Json.COMPACT, "remove it");

  private final Ec2Machines machines;
  private final Path file;
  private ImmutableList<Machine> listed = ImmutableList.of();

  Orders(Ec2Machines machines, Path config) {
    this.machines = machines;
    this.file = config.resolveSibling("." + config.getFileName() + ".ordered");
  }

  /** All machines of the cluster, once those of the last order are among them. */
  ImmutableList<Machine> all(Watch watch) throws IOException, InterruptedException {
    listed = machines.all();
    Optional<Note> note =
        JSON.find(file).filter(found -> machines.toString().equals(found.cluster()));
    if (note.isPresent() && !isSettled(note.get())) {
      System.err.printf(
          "waiting up to %d min for Amazon to list the machines just ordered%n",
          LONGEST_DELAY.toMinutes());
      if (!watch.until(
          () -> {
            listed = machines.all();
            return isSettled(note.get());
          })) {
        throw new IOException("Amazon does not list all ordered machines yet; try again");
      }
    }
    if (note.isPresent()) {
      forget();
    }
    return listed;
  }

  private boolean isSettled(Note note) {
    return listed.stream().filter(machine -> !note.earlier().contains(machine.id())).count()
            >= note.count()
        || Instant.now().getEpochSecond() - note.time() > LONGEST_DELAY.toSeconds();
  }

  /** Notes how many machines are ordered since {@link #all}. */
  void expect(int count) {
    Note note =
        new Note(
            machines.toString(),
            Instant.now().getEpochSecond(),
            listed.stream().map(Machine::id).toList(),
            count);
    try {
      JSON.write(file, note);
    } catch (IOException e) {
      System.err.println(
          "warn: " + Reason.withFile(e) + "; a shutdown in the next minutes may miss machines");
    }
  }

  /** Removes the note, once all are listed. */
  void forget() throws IOException {
    if (Files.exists(file)) {
      Files.delete(file);
    }
  }
}
