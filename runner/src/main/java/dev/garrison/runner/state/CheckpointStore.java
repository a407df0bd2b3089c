package dev.garrison.runner.state;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Lists;
import com.google.common.io.MoreFiles;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.ScratchFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A folder of checkpoints in TensorFlow's own format.
 *
 * <p>A checkpoint exists once its index file does. A save writes the files to a temporary folder,
 * forces them to disk, and moves them into place, the data first and the index last. Files left by
 * an interrupted save are ignored, and the next save removes them. TensorFlow's tools find the
 * newest checkpoint through the text file {@code checkpoint}. Each reading method refuses a
 * checkpoint that is readable but was saved elsewhere; see {@link CheckpointDigests}.
 *
 * <p>Any thread; calls are serialized. One process per folder writes; others may read with {@link
 * #steps}, {@link #last} and {@link #read} at the same time.
 */
public final class CheckpointStore {
  private static final Logger LOG = LogManager.getLogger(CheckpointStore.class);
  private static final String ASIDE = ".model.ckpt-unfinished";
  private static final Pattern RECORDED =
      Pattern.compile("model_checkpoint_path: \"model\\.ckpt-(\\d{1,18})[-\"]");

  private final Path folder;
  private final int keep;
  private final CheckpointTensors tensors;
  private final CheckpointDigests digests;
  private final Set<CheckpointName> damaged = new HashSet<>();

  /**
   * @param folder created by the first {@link #save}
   * @param keep number of checkpoints to keep, at least 1
   * @param threads TensorFlow's threads for one operation, the same for every session of the
   *     process
   */
  public CheckpointStore(Path folder, int keep, int threads) {
    if (keep < 1) {
      throw new IllegalArgumentException("checkpoints: keeps at least 1, got " + keep);
    }
    this.folder = folder;
    this.keep = keep;
    this.tensors = new CheckpointTensors(threads);
    this.digests = new CheckpointDigests(folder);
  }

  /**
   * Writes a checkpoint and makes it the latest. Removes those of later steps, which the run has
   * abandoned, those that {@link #latest} found damaged, and all but the last {@code keep} of the
   * rest. Does not close the checkpoint.
   *
   * @throws IOException if it cannot be written; the existing checkpoints are untouched
   */
  public synchronized void save(Checkpoint checkpoint) throws IOException {
    Durable.createFolders(folder);
    List<CheckpointName> before = list();
    removeLeftovers(before);
    CheckpointName name =
        before.stream()
            .filter(other -> other.step() == checkpoint.step())
            .reduce((first, second) -> second)
            .map(CheckpointName::next)
            .orElse(new CheckpointName(checkpoint.step(), 0));
    write(name, checkpoint);

    List<CheckpointName> earlier =
        before.stream()
            .filter(other -> other.compareTo(name) < 0 && !damaged.contains(other))
            .toList();
    List<CheckpointName> kept =
        ImmutableList.<CheckpointName>builder()
            .addAll(earlier.subList(Math.max(0, earlier.size() - keep + 1), earlier.size()))
            .add(name)
            .build();
    Durable.write(folder.resolve("checkpoint"), stateText(kept));
    for (CheckpointName other : before) {
      if (!kept.contains(other)) {
        // Delete the index first: without it, the data do not count as a checkpoint.
        Files.deleteIfExists(other.index(folder));
        Files.deleteIfExists(other.data(folder));
        Files.deleteIfExists(other.memories(folder));
      }
    }
    digests.retain(kept);
  }

  /**
   * Reads the latest intact checkpoint, and skips damaged ones with a warning, which suits only a
   * resume. The caller closes it.
   *
   * @return empty if there is no checkpoint
   * @throws UserException if there are checkpoints and all of them are damaged
   * @throws IOException if the folder cannot be read
   */
  public synchronized Optional<Checkpoint> latest() throws IOException {
    List<CheckpointName> names = list();
    for (CheckpointName name : Lists.reverse(names)) {
      Optional<Checkpoint> checkpoint = read(name).flatMap(read -> withMemories(name, read));
      if (checkpoint.isPresent()) {
        return checkpoint;
      }
    }
    if (names.isEmpty()) {
      return Optional.empty();
    }
    throw new UserException(
        ("%s: none of its checkpoints can be read (%s); to start from the beginning, move their"
                + " files away or name another folder")
            .formatted(
                folder,
                names.stream().map(CheckpointName::toString).collect(Collectors.joining(", "))));
  }

  /**
   * Reads the last checkpoint that was saved, and never an earlier one. The caller closes it.
   *
   * @param reached a step that the run is known to have saved
   * @return empty if there is no checkpoint
   * @throws UserException if it is damaged or missing
   */
  public synchronized Optional<Checkpoint> last(long reached) throws IOException {
    while (true) {
      Optional<CheckpointName> name = requireLast(reached);
      if (name.isEmpty()) {
        return Optional.empty();
      }
      Checkpoint checkpoint;
      try {
        checkpoint = tensors.read(name.get().prefix(folder));
      } catch (RuntimeException e) {
        // A run that goes on may have replaced it meanwhile
        if (list().contains(name.get())) {
          throw unreadable(name.get().toString(), "is damaged").because(e);
        }
        continue;
      }
      if (verify(name.get(), checkpoint)) {
        return Optional.of(checkpoint);
      }
    }
  }

  /**
   * Refuses a folder that has lost its last checkpoint.
   *
   * @param reached a step that the run is known to have saved
   */
  public synchronized void checkLastExists(long reached) throws IOException {
    requireLast(reached);
  }

  private Optional<CheckpointName> requireLast(long reached) throws IOException {
    // Read before the listing, since a save writes it after the index
    long saved = Math.max(reached, recordedStep());
    List<CheckpointName> names = list();
    if (names.isEmpty()) {
      return Optional.empty();
    }
    if (names.getLast().step() < saved) {
      throw unreadable(new CheckpointName(saved, 0).toString(), "is missing");
    }
    return Optional.of(names.getLast());
  }

  /** Returns the step that the file {@code checkpoint} names as the latest, or else 0. */
  private long recordedStep() throws IOException {
    Path file = folder.resolve("checkpoint");
    if (!Files.isRegularFile(file)) {
      return 0;
    }
    Matcher latest = RECORDED.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
    return latest.lookingAt() ? Long.parseLong(latest.group(1)) : 0;
  }

  private UserException unreadable(String name, String problem) {
    return new UserException(
        "%s: the last checkpoint, %s, %s; restore its files, or delete them and repeat the lost steps with garrison resume"
            .formatted(folder, name, problem));
  }

  private Optional<Checkpoint> read(CheckpointName name) {
    Checkpoint checkpoint;
    try {
      checkpoint = tensors.read(name.prefix(folder));
    } catch (RuntimeException e) {
      // TensorFlow reports damage by several types of exceptions, some of them its own.
      passOver(name, String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
      return Optional.empty();
    }
    return verify(name, checkpoint) ? Optional.of(checkpoint) : Optional.empty();
  }

  /**
   * Checks the digest of a checkpoint that has been read, and closes it unless it passes.
   *
   * @return false if a run that goes on has removed it meanwhile
   */
  private boolean verify(CheckpointName name, Checkpoint checkpoint) {
    try {
      digests.check(name);
      return true;
    } catch (UserException e) {
      checkpoint.close();
      if (Files.exists(name.index(folder))) {
        throw e;
      }
      return false;
    }
  }

  private Optional<Checkpoint> withMemories(CheckpointName name, Checkpoint stored) {
    try {
      return Optional.of(MemoryArchive.attach(stored, name.memories(folder)));
    } catch (IOException e) {
      stored.close();
      passOver(name, Reason.withFile(e));
      return Optional.empty();
    }
  }

  private void passOver(CheckpointName name, String reason) {
    if (Files.exists(name.index(folder))) {
      damaged.add(name);
      LOG.warn("checkpoint {} cannot be read and is passed over: {}", name.index(folder), reason);
    }
  }

  /** The steps that there are checkpoints of, damaged ones included. */
  public synchronized ImmutableSortedSet<Long> steps() throws IOException {
    return ImmutableSortedSet.copyOf(Lists.transform(list(), CheckpointName::step));
  }

  /**
   * Reads the newest checkpoint of a step. The caller closes it.
   *
   * @return empty, after a warning, if it is damaged or was removed in the meantime
   * @throws IOException if the folder cannot be read
   */
  public synchronized Optional<Checkpoint> read(long step) throws IOException {
    Optional<CheckpointName> newest =
        list().stream().filter(name -> name.step() == step).reduce((one, later) -> later);
    Optional<Checkpoint> checkpoint = newest.flatMap(this::read);
    if (checkpoint.isEmpty() && newest.filter(name -> Files.exists(name.index(folder))).isEmpty()) {
      LOG.info("the checkpoint of step {} was removed before it was read", step);
    }
    return checkpoint;
  }

  /** Whether there is no checkpoint, not even a damaged one. */
  public synchronized boolean isEmpty() throws IOException {
    return list().isEmpty();
  }

  /** Removes all checkpoints, so that no run can resume from them. */
  public synchronized void clear() throws IOException {
    for (CheckpointName name : list()) {
      Files.delete(name.index(folder));
    }
    removeLeftovers(List.of());
    Files.deleteIfExists(folder.resolve("checkpoint"));
    digests.retain(List.of());
  }

  private void write(CheckpointName name, Checkpoint checkpoint) throws IOException {
    try (ScratchFolder aside = new ScratchFolder(Files.createDirectory(folder.resolve(ASIDE)))) {
      write(aside.path(), name, checkpoint);
    }
  }

  private void write(Path aside, CheckpointName name, Checkpoint checkpoint) throws IOException {
    Checkpoint stored = MemoryArchive.write(checkpoint, name.memories(aside));
    try {
      tensors.write(name.prefix(aside), stored);
    } catch (RuntimeException e) {
      throw new IOException(
          "checkpoint " + name.prefix(folder) + " cannot be written: " + reason(e), e);
    }
    if (Files.exists(name.memories(aside))) {
      Durable.sync(name.memories(aside));
      Durable.move(name.memories(aside), name.memories(folder));
    }
    Durable.sync(name.data(aside));
    Durable.sync(name.index(aside));
    digests.record(name, aside, list());
    Durable.move(name.data(aside), name.data(folder));
    Durable.move(name.index(aside), name.index(folder));
  }

  /**
   * Extracts the system's reason from TensorFlow's message, which also has the file name and
   * further lines.
   */
  static String reason(RuntimeException e) {
    String line = Reason.of(e).lines().findFirst().orElse("");
    return line.substring(line.lastIndexOf("; ") + 1).strip();
  }

  private void removeLeftovers(List<CheckpointName> whole) throws IOException {
    Durable.discard(folder.resolve(ASIDE));
    List<Path> data =
        whole.stream()
            .flatMap(name -> Stream.of(name.data(folder), name.memories(folder)))
            .toList();
    for (Path file : MoreFiles.listFiles(folder)) {
      if (file.getFileName().toString().matches("model\\.ckpt-[0-9-]+\\.(data-.*|clients\\.zip)")
          && Files.isRegularFile(file)
          && !data.contains(file)) {
        Files.delete(file);
      }
    }
  }

  /** The checkpoints that have an index file, the latest last. */
  private List<CheckpointName> list() throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    return MoreFiles.listFiles(folder).stream()
        .flatMap(file -> CheckpointName.ofIndex(file.getFileName().toString()).stream())
        .sorted()
        .toList();
  }

  private static String stateText(List<CheckpointName> kept) {
    StringBuilder text = new StringBuilder();
    text.append("model_checkpoint_path: \"").append(kept.get(kept.size() - 1)).append("\"\n");
    kept.forEach(name -> text.append("all_model_checkpoint_paths: \"").append(name).append("\"\n"));
    return text.toString();
  }
}
