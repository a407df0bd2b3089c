package dev.garrison.tools.sweep.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Maps;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginBlame;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.internal.FolderLock;
import dev.garrison.runner.internal.SavedRun;
import dev.garrison.runner.provenance.Provenance;
import dev.garrison.runner.records.EvaluationLine;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.RunResult;
import dev.garrison.runner.training.Training;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes the runs of a list that nobody else makes, one after the other. It talks to others only
 * through the store. One thread.
 */
public final class SweepWorker {
  private final StopSignal stop;

  /** Another sweep may have ordered a shared run with other plugins. */
  private final Map<List<Path>, Manifests> byPlugins = new HashMap<>();

  /** Each run has its own, since a signal keeps all that ever waited for it. */
  private volatile StopSignal current = new StopSignal();

  /** When asked to stop, it saves the run that it is making. */
  public SweepWorker(StopSignal stop) {
    this.stop = stop;
    stop.whenAsked(() -> current.ask());
  }

  /**
   * Goes through a list once.
   *
   * @param limit the maximum number of runs to make
   * @throws UserException if this machine has other code or data than the one that planned
   */
  public void work(Path list, int limit) throws IOException {
    RunStore store = new RunStore(list.toAbsolutePath().getParent());
    // A run that kills its process must not keep the others waiting, so those that were tried come
    // last
    Map<StoredRun, Long> tried =
        Maps.toMap(
            Files.readAllLines(list).stream().map(store::run).filter(StoredRun::isOpen).toList(),
            run -> run.folder().resolve(StoredRun.LOG).toFile().lastModified());
    try {
      int made = 0;
      for (StoredRun run :
          tried.keySet().stream().sorted(Comparator.comparing(tried::get)).toList()) {
        current = new StopSignal();
        if (stop.isAsked() || made == limit) {
          return;
        }
        made += take(run) ? 1 : 0;
      }
    } finally {
      byPlugins.values().forEach(Manifests::close);
      byPlugins.clear();
    }
  }

  private boolean take(StoredRun run) throws IOException {
    Optional<FolderLock> claim = run.claim();
    if (claim.isEmpty()) {
      return false;
    }
    try {
      if (!run.isOpen()) {
        return false;
      }
      Manifest planned = run.manifest();
      OptionValues options = OptionValues.of(planned.options());
      RunConfig config = Manifests.config(options, run.folder());
      Manifests manifests =
          byPlugins.computeIfAbsent(RunConfig.plugins(options), first -> new Manifests(options));
      List<String> changes = planned.changes(manifests.of(options, config));
      if (!changes.isEmpty()) {
        throw new UserException(
            "not as when the sweep was planned: %s; start it again, with the same files on all machines"
                .formatted(String.join(", ", changes)));
      }
      logged(run, manifests.registry(), config);
      return true;
    } finally {
      claim.get().close();
    }
  }

  private void logged(StoredRun run, PluginRegistry registry, RunConfig config) throws IOException {
    PrintStream out = System.out;
    PrintStream err = System.err;
    try (PrintStream log =
        new PrintStream(
            new FileOutputStream(run.folder().resolve(StoredRun.LOG).toFile(), true),
            true,
            UTF_8)) {
      System.setOut(log);
      System.setErr(log);
      log.println("info: attempt of " + Instant.now());
      try {
        train(run, registry, config);
      } catch (RuntimeException | Error e) {
        e.printStackTrace(log);
        run.fail(PluginBlame.reason(e, registry));
      }
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
  }

  private void train(StoredRun run, PluginRegistry registry, RunConfig config) throws IOException {
    long start = System.nanoTime();
    long step;
    Map<String, Double> scores = Map.of();
    try (Training training = Training.prepare(registry, config, current, 0)) {
      try {
        RunResult result = training.run();
        System.out.print(result.report());
        step = result.step();
        scores = EvaluationLine.of(0, step, result.evaluation()).metrics();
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
