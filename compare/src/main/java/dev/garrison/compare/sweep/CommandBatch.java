package dev.garrison.compare.sweep;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Streams;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.garrison.compare.batch.Batch;
import dev.garrison.compare.batch.BatchProgress;
import dev.garrison.compare.sweep.store.Engine;
import dev.garrison.compare.sweep.store.Manifest;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.compare.sweep.store.SweepWorker;
import dev.garrison.core.Failure;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntBiFunction;

/**
 * {@code bin/sweep batch FILE}, for the scripts of bin/studies: runs commands that keep and resume
 * their own results. A line of the file has a name, a program like {@code signsgd}, and that
 * program's words, separated by tabs. For each command that succeeded, the output has its name, a
 * tab and its result line. A failure does not stop the others. One thread.
 */
final class CommandBatch implements Batch.Listener {
  private static final ImmutableMap<String, ToIntBiFunction<StopSignal, String[]>> PROGRAMS =
      programs();

  private final Path file;
  private final List<List<String>> lines;
  private final BatchProgress progress;
  private final Set<String> warnings = new HashSet<>();
  private final SortedMap<Integer, String> results = new TreeMap<>();
  private int status;

  CommandBatch(Path file) throws IOException {
    this.file = file;
    this.lines = Files.readAllLines(file).stream().map(Splitter.on('\t')::splitToList).toList();
    if (lines.stream().anyMatch(words -> words.size() < 2 || !PROGRAMS.containsKey(words.get(1)))) {
      throw new UserException(
          file + ": expected lines of a name, signsgd and options, between tabs");
    }
    this.progress = new BatchProgress(lines.size(), 0, true);
  }

  private static ImmutableMap<String, ToIntBiFunction<StopSignal, String[]>> programs() {
    ImmutableMap.Builder<String, ToIntBiFunction<StopSignal, String[]>> programs =
        ImmutableMap.builder();
    ServiceLoader.load(BatchProgram.class, BatchProgram.class.getClassLoader())
        .forEach(program -> programs.put(program.name(), program::run));
    return programs.buildOrThrow();
  }

  /** A worker for runs and commands. */
  static SweepWorker worker(StopSignal stop) {
    return new SweepWorker(
        stop,
        (signal, words) ->
            PROGRAMS
                .get(words.get(0))
                .applyAsInt(signal, words.stream().skip(1).toArray(String[]::new)));
  }

  /** Returns the greatest exit status. The workers share a temporary folder beside the file. */
  int run(Arguments arguments, StopSignal stop) throws IOException {
    Engine engine = Engine.of(arguments);
    int processes = SweepOptions.PROCESSES.find(arguments).orElse(engine.usualProcesses());
    List<Manifest> commands =
        lines.stream().map(words -> Manifest.ofCommand(words.subList(1, words.size()))).toList();
    Path store = Files.createTempDirectory(file.toAbsolutePath().getParent(), ".batch-");
    Batch batch = Batch.of(store, commands, progress, this);
    if (engine.isLocal() && processes == 1) {
      batch.makeHere(CommandBatch::worker, stop);
    } else {
      batch.makeOn(engine, Sweep.class, processes, true, stop);
    }
    // Otherwise it may hold the scheduler's reasons
    if (stop.isAsked() || batch.isOver()) {
      MoreFiles.deleteRecursively(store, RecursiveDeleteOption.ALLOW_INSECURE);
    }
    results.forEach((index, result) -> System.out.println(name(index) + "\t" + result));
    if (results.size() == lines.size()) {
      return 0;
    }
    return stop.isAsked() ? Program.INTERRUPTED : Math.max(status, Failure.STATUS);
  }

  @Override
  public String name(int index) {
    return lines.get(index).get(0);
  }

  @Override
  public void printed(int index, String line) {
    if (line.matches("(warn:|info: keeping|another build) .*") && warnings.add(line)) {
      progress.println(name(index) + ": " + line);
    }
  }

  @Override
  public String ended(int index, StoredRun run) throws IOException {
    List<String> log = Files.readAllLines(run.folder().resolve(StoredRun.LOG));
    int exit = run.result().scores().get(StoredRun.Result.STATUS).intValue();
    if (exit != 0) {
      status = Math.max(status, exit);
      log.stream().skip(1).forEach(line -> progress.println(name(index) + ": " + line));
      return "failed";
    }
    String result =
        Streams.findLast(log.stream().filter(line -> line.startsWith("result: "))).orElse("");
    results.put(index, result);
    return result.replaceAll("^result: | dir=.*", "");
  }
}
