package dev.garrison.runner.notes;

import com.google.common.collect.Iterables;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code attack.json}: what a reader of a run's scores should know about its attack.
 *
 * @param remarks why the attack may have been weaker than its name suggests
 * @param attacked the steps at which a targeted attack acted
 * @param lifespan how long its success lasted after these; empty if that was not seen
 */
public record AttackNotes(List<String> remarks, List<Steps> attacked, String lifespan) {
  /** The name in a run's folder. */
  public static final String FILE = "attack.json";

  /** Begins the remark on an attack that changed nothing. */
  public static final String DID_NOT_APPLY = "did not apply: ";

  /** The remark on a targeted attack that never acted. */
  public static final String NEVER_ACTED =
      DID_NOT_APPLY + "no attacker took part in a step of its window";

  /** The remark on any other attack whose workers client sampling never chose. */
  public static final String NEVER_DRAWN = DID_NOT_APPLY + "no attacker was drawn for a step";

  /** The remark on a targeted attack that had not reached its full success. */
  public static final String RISING =
      "its success was still rising at the end, so a longer run may give more";

  private static final StoredJson<AttackNotes> JSON =
      new StoredJson<>(
          AttackNotes.class, StoredFormat.RUN_RECORDS, Json.COMPACT, "restore it, or delete it");

  /** Those of a run without the file. */
  public static final AttackNotes NONE = new AttackNotes(List.of(), List.of(), "");

  /** Consecutive steps, both ends included. */
  public record Steps(long first, long last) {}

  /** Copies the lists. */
  public AttackNotes {
    remarks = List.copyOf(remarks);
    attacked = List.copyOf(attacked);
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
      JSON.write(dir.resolve(FILE), this);
    }
  }

  /** Reads those of a folder, and refuses a damaged file with a {@link UserException}. */
  public static AttackNotes read(Path dir) {
    return JSON.find(dir, FILE).orElse(NONE);
  }
}
