package dev.garrison.runner.state;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a checkpoint's files: {@code model.ckpt-300}, or {@code model.ckpt-300-1} if there
 * was already one of that step, so that no good checkpoint is ever overwritten.
 *
 * @param step the checkpoint's step
 * @param again number of earlier checkpoints of that step
 */
record CheckpointName(long step, long again) implements Comparable<CheckpointName> {
  private static final Pattern INDEX =
      Pattern.compile("model\\.ckpt-(\\d{1,18})(?:-([1-9]\\d{0,17}))?\\.index");
  private static final Comparator<CheckpointName> ORDER =
      Comparator.comparingLong(CheckpointName::step).thenComparingLong(CheckpointName::again);

  /** The name, if a file is the index of a checkpoint. */
  static Optional<CheckpointName> ofIndex(String file) {
    Matcher matcher = INDEX.matcher(file);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    long again = matcher.group(2) == null ? 0 : Long.parseLong(matcher.group(2));
    return Optional.of(new CheckpointName(Long.parseLong(matcher.group(1)), again));
  }

  CheckpointName next() {
    return new CheckpointName(step, again + 1);
  }

  String indexName() {
    return this + ".index";
  }

  Path index(Path folder) {
    return folder.resolve(indexName());
  }

  Path data(Path folder) {
    return folder.resolve(this + ".data-00000-of-00001");
  }

  /** See {@link MemoryArchive}. */
  Path memories(Path folder) {
    return folder.resolve(this + ".clients.zip");
  }

  Path prefix(Path folder) {
    return folder.resolve(toString());
  }

  @Override
  public int compareTo(CheckpointName other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return "model.ckpt-" + step + (again == 0 ? "" : "-" + again);
  }
}
