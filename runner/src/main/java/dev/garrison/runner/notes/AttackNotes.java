package dev.garrison.runner.notes;

import com.google.common.collect.Iterables;
import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * {@code attack.json}: what a reader of a run's scores should know about its attack.
 *
 * @param remarks why the attack may have been weaker than its name suggests
 * @param attacked the steps at which a targeted attack acted
 * @param lifespan how long its success lasted after these; empty if that was not seen
 */
public record AttackNotes(int format, List<String> remarks, List<Steps> attacked, String lifespan) {
  /** The name in a run's folder. */
  public static final String FILE = "attack.json";

  /** Begins the remark on an attack that changed nothing. */
  public static final String DID_NOT_APPLY = "did not apply: ";

  /** The remark on a targeted attack that never acted. */
  public static final String NEVER_ACTED =
      DID_NOT_APPLY + "no attacker took part in a step of its window";

  private static final int FORMAT = 1;

  /** Those of a run without the file. */
  public static final AttackNotes NONE = new AttackNotes(List.of(), List.of(), "");

  /** Consecutive steps, both ends included. */
  public record Steps(long first, long last) {}

  /** In the current format. */
  public AttackNotes(List<String> remarks, List<Steps> attacked, String lifespan) {
    this(FORMAT, List.copyOf(remarks), List.copyOf(attacked), lifespan);
  }

  /** For people. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(remarks);
    if (!attacked.isEmpty()) {
      lines.add(
          "acted at %d of the steps %d to %d"
              .formatted(
                  attacked.stream().mapToLong(some -> some.last - some.first + 1).sum(),
                  attacked.get(0).first,
                  Iterables.getLast(attacked).last));
    }
    if (!lifespan.isEmpty()) {
      lines.add("lifespan " + lifespan);
    }
    return lines;
  }

  /** Leaves no file if there is nothing to say. */
  public void write(Path dir) throws IOException {
    if (equals(NONE)) {
      Files.deleteIfExists(dir.resolve(FILE));
    } else {
      Durable.write(dir.resolve(FILE), new Gson().toJson(this) + "\n");
    }
  }

  /** Reads those of a folder, and refuses a damaged file with a {@link UserException}. */
  public static AttackNotes read(Path dir) throws IOException {
    Path file = dir.resolve(FILE);
    if (!Files.exists(file)) {
      return NONE;
    }
    String problem = FILE + " is damaged, or was written by a newer Garrison.";
    try {
      AttackNotes read = new Gson().fromJson(Files.readString(file), AttackNotes.class);
      if (read == null
          || read.format != FORMAT
          || read.lifespan == null
          || Stream.of(read.remarks, read.attacked)
              .anyMatch(list -> list == null || list.contains(null))) {
        throw new UserException(problem);
      }
      return read;
    } catch (JsonParseException e) {
      throw new UserException(problem, e);
    }
  }
}
