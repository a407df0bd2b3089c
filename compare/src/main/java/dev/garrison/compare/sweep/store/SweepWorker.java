package dev.garrison.compare.sweep.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Throwables;
import com.google.common.collect.Maps;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.compare.triggers.TriggerProbe;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginBlame;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.notes.AttackNotes;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.process.FolderLock;
import dev.garrison.runner.provenance.Provenance;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.KeptModel;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.RunResult;
import dev.garrison.runner.training.Training;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.ToIntBiFunction;

/**
 * Makes the runs of a list that nobody else makes, one after the other. It talks to others only
 * through the store. One thread.
 */
public final class SweepWorker {
  private final StopSignal stop;
  private final ToIntBiFunction<StopSignal, List<String>> programs;

  /** Another sweep may have ordered a shared run with other plugins. */
  private final Map<List<Path>, Manifests> byPlugins = new HashMap<>();

  private final KeptModel model = new KeptModel();

  /** Each run has its own, since a signal keeps all that ever waited for it. */
  private volatile StopSignal current = new StopSignal();

  /** When asked to stop, it saves the run that it is making. */
  public SweepWorker(StopSignal stop) {
    this(
        stop,
        (signal, words) -> {
          throw new UserException("a list of commands needs garrison sweep work");
        });
  }

  /** A worker that also takes commands, which {@code programs} runs to their exit status. */
  public SweepWorker(StopSignal stop, ToIntBiFunction<StopSignal, List<String>> programs) {
    this.stop = stop;
    this.programs = programs;
    stop.whenAsked(() -> current.ask());
  }

  /**
   * Goes through a list once.
   *
   * @param limit the maximum number of runs to make
   * @throws UserException if this machine has other code or data than the one that planned
   */
  public void work(Path list, int limit) throws IOException {
    work(List.of(list).iterator(), limit);
  }

  /** Goes through each list once, with the same plugins and model. The limit is that of a list. */
  public void work(Iterator<Path> lists, int limit) throws IOException {
    try {
      while (lists.hasNext()) {
        goThrough(lists.next(), limit);
      }
    } finally {
      model.close();
      byPlugins.values().forEach(Manifests::close);
      byPlugins.clear();
    }
  }

  private void goThrough(Path list, int limit) throws IOException {
    // A run that kills its process must not keep the others waiting, so those that were tried come
    // last
    Map<StoredRun, Long> tried =
        Maps.toMap(
            RunStore.listed(list).stream().filter(StoredRun::isOpen).toList(),
            run -> run.folder().resolve(StoredRun.LOG).toFile().lastModified());
    int made = 0;
    for (StoredRun run :
        tried.keySet().stream().sorted(Comparator.comparing(tried::get)).toList()) {
      current = new StopSignal();
      if (stop.isAsked() || made == limit) {
        return;
      }
      made += take(run) ? 1 : 0;
    }
  }

  private boolean take(StoredRun run) throws IOException {
    Optional<FolderLock> claim = run.claim();
    if (claim.isEmpty()) {
      return false;
    }
    try {
      if (!run.isStillOpen()) {
        return false;
      }
      make(run, run.manifest());
      return true;
    } finally {
      claim.get().close();
    }
  }

  private void make(StoredRun run, Manifest planned) throws IOException {
    OptionValues asked = OptionValues.of(planned.options());
    OptionValues options = TriggerProbe.removeFrom(asked);
    if (options.has(Manifest.COMMAND)) {
      logged(run, () -> command(run, options.all(Manifest.COMMAND)));
      return;
    }
    boolean files = !options.text(HostFlags.CHECKPOINT_DIR.name()).equals(Optional.of("-"));
    RunConfig config = files ? Manifests.config(options, run.folder()) : RunConfig.of(options);
    Manifests manifests =
        byPlugins.computeIfAbsent(RunConfig.plugins(options), first -> new Manifests(options));
    List<String> changes =
        planned.ingredients().isEmpty()
            ? List.of()
            : planned.changes(manifests.of(options, config));
    if (!changes.isEmpty()) {
      throw new UserException(
          "not as when the sweep was planned: %s; start it again, with the same files on all machines"
              .formatted(String.join(", ", changes)));
    }
    PluginRegistry registry = model.attachTo(manifests.registry());
    logged(
        run,
        files
            ? () -> trainInFolder(run, registry, config)
            : () -> score(run, registry, config, TriggerProbe.in(asked)));
  }

  private static void logged(StoredRun run, RunStore.Writing attempt) throws IOException {
    PrintStream out = System.out;
    PrintStream err = System.err;
    try (PrintStream log =
        new PrintStream(
            new FileOutputStream(run.folder().resolve(StoredRun.LOG).toFile(), true),
            true,
            UTF_8)) {
      System.setOut(log);
      System.setErr(log);
      log.println(StoredRun.ATTEMPT + Instant.now());
      attempt.run();
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
  }

  private void command(StoredRun run, List<String> words) throws IOException {
    long start = System.nanoTime();
    double status = programs.applyAsInt(current, words);
    finish(run, StoredRun.Result.since(start, 0, Map.of(StoredRun.Result.STATUS, status)));
  }

  /** Makes a run without checkpoints and figures, which records only evaluations and notes. */
  private void score(
      StoredRun run, PluginRegistry registry, RunConfig config, Optional<TriggerProbe> probe)
      throws IOException {
    try (Training training = Training.prepare(registry, config, current, 0)) {
      training.recordCurvesIn(run.folder());
      StoredRun.Result result = score(training);
      // Reports show these as footnotes. Their files separate remarks by semicolons.
      List<String> remarks = new ArrayList<>(training.attackRemarks());
      training.pluginWarnings().forEach(line -> remarks.add(line.replace("; ", ": ")));
      new AttackNotes(remarks, List.of(), "").write(run.folder());
      if (!result.diverged()) {
        training.outcome().scorecard().write(run.folder());
        if (probe.isPresent()) {
          probe.get().answer(training, run.folder());
        }
      }
      finish(run, result);
    } catch (UserException e) {
      run.fail(e.getMessage());
    } catch (RuntimeException | Error e) {
      if (!(e instanceof CancellationException && current.isAsked())) {
        run.fail(Reason.of(e), Throwables.getStackTraceAsString(e));
      }
    }
  }

  /** Makes a prepared run, and returns the scores of a run without files. */
  public static StoredRun.Result score(Training training) {
    long start = System.nanoTime();
    try {
      RunResult result = training.run();
      RunOutcome outcome = training.outcome();
      Map<String, Double> scores = new TreeMap<>(training.scores(result));
      training
          .bestScores()
          .forEach((key, best) -> scores.put(StoredRun.Result.BEST_OF + key, best));
      scores.putAll(training.rejections());
      scores.put(StoredRun.Result.DEFENCE_MS, training.defenceMillis());
      scores.values().removeIf(value -> !Double.isFinite(value));
      result.bestAccuracy().ifPresent(best -> scores.put(StoredRun.Result.BEST, best));
      scores.put(StoredRun.Result.SKIPPED, (double) outcome.skippedSteps());
      if (outcome
          .degradation()
          .filter(found -> found.kind() == Degradation.Kind.SKIPPED)
          .isPresent()) {
        scores.put(StoredRun.Result.SKIPPED_MOST, 1.0);
      }
      return StoredRun.Result.since(start, outcome.step(), scores);
    } catch (DivergedException e) {
      return StoredRun.Result.since(start, training.ending().orElseThrow().step(), Map.of());
    }
  }

  /** A run that was stopped has no result. The log is complete on all machines before one shows. */
  private void finish(StoredRun run, StoredRun.Result result) throws IOException {
    if (!current.isAsked()) {
      Durable.sync(run.folder().resolve(StoredRun.LOG));
      run.finish(result);
    }
  }

  private void trainInFolder(StoredRun run, PluginRegistry registry, RunConfig config)
      throws IOException {
    try {
      train(run, registry, config);
    } catch (RuntimeException | Error e) {
      e.printStackTrace(System.err);
      run.fail(PluginBlame.reason(e, registry));
    }
  }

  private void train(StoredRun run, PluginRegistry registry, RunConfig config) throws IOException {
    long start = System.nanoTime();
    long step;
    Map<String, Double> scores = Map.of();
    try (Training training = Training.prepare(registry, config, current, 0)) {
      try {
        RunResult result = training.run();
        step = result.step();
        scores = training.scores(result);
        System.out.print(training.report(result));
      } catch (DivergedException e) {
        System.out.println(e.getMessage());
        step = training.ending().orElseThrow().step();
      }
    }
    if (current.isAsked()) {
      return;
    }
    // A run that was killed at its very end may only find out now
    boolean diverged = scores.isEmpty() || !scores.values().stream().allMatch(Double::isFinite);
    int dimension = SavedRun.read(run.folder()).dimension();
    Codec codec = ChosenCodec.of(registry, config.codec()).codec();
    run.finish(
        new StoredRun.Result(
            step,
            diverged,
            diverged ? Map.of() : scores,
            (System.nanoTime() - start) / 1e9,
            codec.vectorBytes(codec.length(dimension)),
            Provenance.machine()));
  }
}
