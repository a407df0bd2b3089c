package dev.garrison.data.tables.reading;

import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.notes.NoteGroup;
import dev.garrison.data.notes.TableNote;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.apache.logging.log4j.LogManager;

/** Collects the notes on many shards, and logs one line for each cause. Not thread-safe. */
public final class ShardNotes implements Executor {
  private static final int MAX_LINES = 30;

  /**
   * The first note of each cause and column, so that memory does not grow with files times columns.
   */
  private final Map<List<Object>, TableNote> notes = new LinkedHashMap<>();

  private final SetMultimap<List<Object>, Path> filesByCause = LinkedHashMultimap.create();

  /** Starts without notes. */
  public ShardNotes() {}

  /** Keeps a logging call of the table reader for {@link #log}, and runs any other at once. */
  @Override
  public void execute(Runnable call) {
    if (call instanceof Notes.Line line) {
      for (TableNote note : line.group().notes()) {
        notes.putIfAbsent(List.of(note.cause(), note.column()), note);
        filesByCause.put(note.cause(), line.file());
      }
    } else {
      call.run();
    }
  }

  /** Logs each cause with its files, the most harmful first. */
  public void log() {
    List<NoteGroup> groups = NoteGroup.byCause(notes.values());
    for (NoteGroup group : Iterables.limit(groups, MAX_LINES)) {
      List<Path> files = List.copyOf(filesByCause.get(group.notes().get(0).cause()));
      Notes.Line line = new Notes.Line(files.get(0), group);
      LogManager.getLogger().log(line.level(), line.text() + otherFiles(files));
    }
    if (groups.size() > MAX_LINES) {
      LogManager.getLogger()
          .warn("{} further notes on the shards are not shown", groups.size() - MAX_LINES);
    }
  }

  private static String otherFiles(List<Path> files) {
    Path folder = files.get(0).toAbsolutePath().getParent();
    List<String> others =
        files.stream()
            .skip(1)
            .map(file -> folder.relativize(file.toAbsolutePath()).toString())
            .toList();
    return others.isEmpty()
        ? ""
        : " (also in %s: %s)"
            .formatted(Phrases.count(others.size(), "other file"), Notes.some(others));
  }
}
