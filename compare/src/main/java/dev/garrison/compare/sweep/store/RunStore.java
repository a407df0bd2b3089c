package dev.garrison.compare.sweep.store;

import com.google.common.base.Ascii;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.io.MoreFiles;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.ProcessLock;
import dev.garrison.runner.process.FolderLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The runs of all sweeps under one folder, which share those that they have in common.
 *
 * @param folder need not exist
 */
public record RunStore(Path folder) {
  /** Its name, beside the sweeps' folders. */
  public static final String NAME = "store";

  /** Something that writes files. */
  @FunctionalInterface
  public interface Writing {
    /** Writes them. */
    void run() throws IOException;
  }

  /** The store of a sweep's folder. */
  public static RunStore beside(Path sweep) {
    return new RunStore(sweep.toAbsolutePath().normalize().resolveSibling(NAME));
  }

  /** A run by its key. */
  public StoredRun run(String key) {
    return new StoredRun(folder.resolve(key));
  }

  /** Writes while no other process or thread does so here. */
  public void alone(Writing writing) throws IOException {
    Durable.createFolders(folder);
    ProcessLock lock =
        ProcessLock.acquire(folder.resolve(FolderLock.FILE), ProcessLock.Mode.EXCLUSIVE);
    try (lock) {
      writing.run();
    }
  }

  /** Asks for runs; returns the file that lists them for a {@link SweepWorker}. */
  public Path order(Map<String, Manifest> runs) throws IOException {
    Path list = folder.resolve("list-" + Manifest.hash(runs.keySet()));
    alone(() -> {
      for (Map.Entry<String, Manifest> run : runs.entrySet()) {
        run(run.getKey()).order(run.getValue());
      }
      Durable.write(list, String.join("\n", runs.keySet()));
    });
    return list;
  }

  /** The runs of a list that {@link #order} wrote. */
  public static List<StoredRun> listed(Path list) throws IOException {
    RunStore store = new RunStore(list.toAbsolutePath().getParent());
    return Files.readAllLines(list).stream().map(store::run).toList();
  }

  /** The finished runs by the first half of their keys. */
  ListMultimap<String, StoredRun> finished() throws IOException {
    List<Path> all = Files.isDirectory(folder) ? MoreFiles.listFiles(folder) : List.of();
    return Multimaps.index(
        all.stream().map(StoredRun::new).filter(StoredRun::isDone).toList(),
        run -> Ascii.truncate(run.folder().getFileName().toString(), Manifest.DIGITS, ""));
  }
}
