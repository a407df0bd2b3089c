package dev.garrison.compare.batch;

import com.google.common.base.Throwables;
import com.google.common.collect.Lists;
import com.google.common.io.MoreFiles;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.compare.sweep.store.Engine;
import dev.garrison.compare.sweep.store.KeptProcesses;
import dev.garrison.compare.sweep.store.Manifest;
import dev.garrison.compare.sweep.store.RunStore;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.compare.sweep.store.Supervisor;
import dev.garrison.compare.sweep.store.SweepWorker;
import dev.garrison.core.OptionValues;
import dev.garrison.core.files.ProcessLock;
import dev.garrison.results.console.ProgressDisplay;
import dev.garrison.runner.trainers.StopSignal;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Has workers make a list of runs, and follows them through their folders. So a caller sees the
 * same events whether the workers are in this process, in others, or on other machines. One thread.
 */
public final class Batch {
  private static final long GLANCE_MILLIS = 250;

  /** Follows runs, which it knows by their index in the list. Called by the batch's thread. */
  public interface Listener {
    /** The run's name in the progress; may be empty. */
    default String name(int index) {
      return "";
    }

    /** Receives a line that the run printed. */
    default void printed(int index, String line) {}

    /** Receives a run that has a result or a failure; returns its outcome in words, or nothing. */
    default String ended(int index, StoredRun run) throws IOException {
      return "";
    }
  }

  private final Path list;
  private final BatchProgress progress;
  private final Listener listener;
  private final Set<OpenRun> open = new LinkedHashSet<>();

  /** The runs without a result in a list of {@link RunStore#order}. */
  public Batch(Path list, BatchProgress progress, Listener listener) throws IOException {
    this.list = list;
    this.progress = progress;
    this.listener = listener;
    List<StoredRun> runs = RunStore.listed(list);
    for (int index = 0; index < runs.size(); index++) {
      if (!runs.get(index).isDone()) {
        open.add(new OpenRun(index, runs.get(index)));
      }
    }
  }

  /** Orders runs in an empty folder, which serves only this batch. */
  public static Batch of(
      Path folder, List<Manifest> runs, BatchProgress progress, Listener listener)
      throws IOException {
    Map<String, Manifest> numbered = new LinkedHashMap<>();
    runs.forEach(run -> numbered.put("run-" + numbered.size(), run));
    return new Batch(new RunStore(folder.toAbsolutePath()).order(numbered), progress, listener);
  }

  /** Makes the runs in this process, whose standard streams go to their logs meanwhile. */
  public void makeHere(Function<StopSignal, SweepWorker> worker, StopSignal stop)
      throws IOException {
    StopSignal end = new StopSignal();
    follow(
        stop,
        end,
        () -> {
          worker.apply(end).work(list, Integer.MAX_VALUE);
          return null;
        });
  }

  /**
   * Makes the runs on this machine: here if one process is enough, and otherwise in new ones.
   *
   * @param main the program of new processes, which has the same worker
   */
  public void makeLocally(
      Function<StopSignal, SweepWorker> worker, Class<?> main, int processes, StopSignal stop)
      throws IOException {
    if (processes == 1 || isOver()) {
      makeHere(worker, stop);
    } else {
      makeOn(Engine.of(OptionValues.none()), main, processes, false, stop);
    }
    if (!isOver() && !stop.isAsked()) {
      throw new IOException("the worker processes ended early; try --processes 1");
    }
  }

  /**
   * Makes the runs in other processes.
   *
   * @param main the program of those on this machine
   * @param retries whether a run whose process died goes to another one, or fails
   */
  public void makeOn(Engine engine, Class<?> main, int processes, boolean retries, StopSignal stop)
      throws IOException {
    List<List<String>> commands = engine.commands(main, list, needed(processes), open.size());
    supervise(Lists.transform(commands, Supervisor.Starter::of), engine.isLocal(), retries, stop);
  }

  /** Makes the runs in processes that stay for a later batch. A run whose process died fails. */
  public void makeIn(KeptProcesses kept, int processes, StopSignal stop) throws IOException {
    int count = needed(processes);
    supervise(Collections.nCopies(count, kept.starter(list, count)), true, false, stop);
  }

  private int needed(int processes) {
    return Math.max(1, Math.min(processes, open.size()));
  }

  private void supervise(
      List<Supervisor.Starter> starters, boolean local, boolean retries, StopSignal stop)
      throws IOException {
    List<StoredRun> runs = open.stream().map(one -> one.run).toList();
    StopSignal end = new StopSignal();
    follow(
        stop,
        end,
        () -> {
          ProcessLock probe = local ? null : LockProbe.hold(list);
          try (probe;
              Supervisor supervisor = new Supervisor(starters, runs, retries, progress::println)) {
            supervisor.run(end);
          }
          return null;
        });
  }

  /** Whether every run has a result or a failure. */
  public boolean isOver() {
    return open.isEmpty();
  }

  private void follow(StopSignal stop, StopSignal end, Callable<Void> work) throws IOException {
    stop.whenAsked(end::ask);
    FutureTask<Void> task = new FutureTask<>(work);
    Thread thread = new Thread(task, "batch");
    thread.start();
    try (ProgressDisplay display = progress.display()) {
      display.start();
      for (boolean last = false; !last; ) {
        Uninterruptibles.joinUninterruptibly(thread, GLANCE_MILLIS, TimeUnit.MILLISECONDS);
        last = task.isDone();
        for (OpenRun run : List.copyOf(open)) {
          run.look(last);
        }
      }
      Futures.getDone(task);
    } catch (ExecutionException e) {
      Throwables.throwIfInstanceOf(e.getCause(), IOException.class);
      Throwables.throwIfUnchecked(e.getCause());
      throw new IllegalStateException(e);
    } finally {
      end.ask();
      Uninterruptibles.joinUninterruptibly(thread);
    }
  }

  private final class OpenRun {
    private final int index;
    private final StoredRun run;
    private final File log;
    private final LineStream lines = new LineStream(this::printed);
    private long read;
    private boolean started;

    OpenRun(int index, StoredRun run) {
      this.index = index;
      this.run = run;
      this.log = run.folder().resolve(StoredRun.LOG).toFile();
      this.read = log.length();
    }

    /** A run that is still waiting costs one system call, except at the last look. */
    void look(boolean last) throws IOException {
      boolean grown = log.length() > read;
      boolean ended = last ? !run.isStillOpen() : (started || grown) && !run.isOpen();
      if (ended ? log.exists() : grown) {
        if (!started) {
          started = true;
          progress.started(listener.name(index));
        }
        read += MoreFiles.asByteSource(log.toPath()).slice(read, Long.MAX_VALUE).copyTo(lines);
      }
      if (ended) {
        lines.close();
        open.remove(this);
        progress.finished(listener.name(index), listener.ended(index, run));
      }
    }

    private void printed(String line) {
      if (!line.startsWith(StoredRun.ATTEMPT)) {
        listener.printed(index, line);
      }
    }
  }
}
