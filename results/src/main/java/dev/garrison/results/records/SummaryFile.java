package dev.garrison.results.records;

import com.google.common.collect.Maps;
import dev.garrison.core.files.Durable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tensorflow.proto.Event;
import org.tensorflow.proto.SessionLog;
import org.tensorflow.proto.Summary;

/**
 * A TensorBoard event file. A resumed run adds a file, and removes from its earlier files the
 * events of steps that it makes again. TensorBoard reads a folder's files in the order of their
 * names. TensorFlow's own writer orders files from the same second by process id, which may be
 * wrong, so this class writes the files itself. Any thread.
 */
public final class SummaryFile implements AutoCloseable {
  private static final String VERSION = "brain.Event:2";

  private final OutputStream file;
  private final Map<String, Long> earlierEnds;

  /**
   * Opens a new event file.
   *
   * @param folder created if necessary
   * @param run the run's folder; empty for a run without a folder, which cannot be resumed
   * @param lastStep last step whose events stay in earlier files; -1 for a new run
   */
  public SummaryFile(Path folder, Optional<Path> run, long lastStep) throws IOException {
    earlierEnds = run.isPresent() ? EventFiles.cutBack(folder, run.get(), lastStep) : Map.of();
    Durable.createFolders(folder);
    String name =
        "%s%010d.%05d.%d.v2"
            .formatted(
                EventFiles.PREFIX,
                System.currentTimeMillis() / 1000,
                EventFiles.count(folder),
                ProcessHandle.current().pid());
    file = new NamedFileStream(folder.resolve(name), StandardOpenOption.CREATE_NEW);
    write(List.of(event(0).setFileVersion(VERSION), start(run, lastStep + 1)));
  }

  /**
   * Adds a point to the curve of each tag; all are in the file when it returns.
   *
   * @param at the step
   * @param values by tag; slashes group tags
   */
  public synchronized void scalars(long at, Map<String, Float> values) throws IOException {
    List<Event.Builder> events = new ArrayList<>();
    values.forEach((tag, value) ->
        events.add(
            event(at)
                .setSummary(
                    Summary.newBuilder()
                        .addValue(Summary.Value.newBuilder().setTag(tag).setSimpleValue(value)))));
    write(events);
  }

  /**
   * Like {@link #scalars}, but skips the curves that reach this step in the run's earlier files.
   */
  public void scalarsIfAbsent(long at, Map<String, Float> values) throws IOException {
    scalars(at, Maps.filterKeys(values, tag -> earlierEnds.getOrDefault(tag, -1L) < at));
  }

  @Override
  public synchronized void close() throws IOException {
    file.close();
  }

  private void write(List<Event.Builder> events) throws IOException {
    ByteArrayOutputStream records = new ByteArrayOutputStream();
    for (Event.Builder event : events) {
      EventFiles.write(event.build(), records);
    }
    file.write(records.toByteArray());
  }

  private static Event.Builder event(long step) {
    return Event.newBuilder().setWallTime(System.currentTimeMillis() / 1000.0).setStep(step);
  }

  /** An event that makes TensorBoard discard what it has read of this step and later ones. */
  private static Event.Builder start(Optional<Path> run, long leastStep) {
    return event(leastStep)
        .setSessionLog(
            SessionLog.newBuilder()
                .setStatus(SessionLog.SessionStatus.START)
                .setMsg(run.map(EventFiles::name).orElse("")));
  }
}
