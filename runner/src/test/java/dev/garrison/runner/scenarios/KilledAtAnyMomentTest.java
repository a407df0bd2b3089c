package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Parameters;
import dev.garrison.results.records.SummaryFile;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.ObservedRun;
import dev.garrison.runner.training.ProgressView;
import dev.garrison.runner.training.RunObserver;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.Nightly;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What is on the disk at any moment is what a killed process leaves. Such moments are taken from
 * one run, while its other threads write, and each is gone on from.
 */
@Tag("gate")
class KilledAtAnyMomentTest {
  private static final int STEPS = 60;
  private static final int MOMENTS = Tier.choose(4, 8);

  @TempDir private Path folder;

  private static List<String> words(Path dir) {
    return List.of(
        "--experiment=logreg,batch-size:8",
        "--lr=0.001",
        "--aggregator=median",
        "--nb-workers=5",
        "--nb-decl-byz-workers=1",
        "--nb-real-byz-workers=1",
        "--attack=silent",
        "--checkpoint-dir=" + dir,
        "--checkpoint-delta=7",
        "--checkpoint-period=-1",
        "--checkpoint-keep=100",
        "--evaluation-delta=5",
        "--summary-delta=3",
        "--no-progress");
  }

  @Test
  void everyFileGoesOnWhereTheCheckpointIs() throws IOException {
    long seed = Nightly.seed(20261120);
    Path run = folder.resolve("run");
    TreeMap<Long, Path> moments = new TreeMap<>();
    new Random(seed)
        .longs(1, STEPS)
        .distinct()
        .limit(MOMENTS)
        .forEach(step -> moments.put(step, folder.resolve("killed-at-" + step)));
    List<String> all = new ArrayList<>(words(run));
    all.add("--max-step=" + STEPS);
    RunConfig config = ((Request.Run) Request.parse(all.toArray(String[]::new)).action()).config();
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of());
        Training training =
            Training.observed(registry, config, new StopSignal(), new Killer(run, moments))) {
      training.run();
    }
    RunFiles.assertAgree(run, STEPS, 5, 5, 3);
    for (Path killed : moments.values()) {
      String which = "seed " + seed + ", " + killed.getFileName();
      long saved = checkpoint(killed);
      assertTrue(saved < STEPS, which);
      List<String> rest = new ArrayList<>(words(killed));
      rest.add("--max-step=" + (STEPS - saved));

      Outcome outcome = Runs.run(rest);

      assertEquals(0, outcome.status(), which + "\n" + outcome.err());
      try {
        RunFiles.assertAgree(killed, STEPS, 5, 5, 3);
      } catch (AssertionError e) {
        throw new AssertionError(which + ", from step " + saved + ": " + e.getMessage(), e);
      }
    }
  }

  @Test
  void anEvaluationThatMissedTheSummariesIsAddedOnResuming() throws IOException {
    trainUntil(5);
    // Removes the events of step 5, whose checkpoint and line in eval stay
    new SummaryFile(folder, Optional.of(folder), 4).close();

    trainUntil(15);

    RunFiles.assertAgree(folder, 15, 5, 5, 3);
  }

  private void trainUntil(int step) {
    List<String> all = new ArrayList<>(words(folder));
    all.add("--until-step=" + step);
    Outcome outcome = Runs.run(all);
    assertEquals(0, outcome.status(), outcome.err());
  }

  private static long checkpoint(Path dir) throws IOException {
    try (Stream<Path> files = Files.list(dir)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".index"))
          .mapToLong(name -> Long.parseLong(name.replaceAll("\\D", "")))
          .max()
          .orElse(0);
    }
  }

  /** Copies the run's folder at some steps. */
  private record Killer(Path run, TreeMap<Long, Path> moments)
      implements RunObserver, ProgressView {
    @Override
    public void begin(ObservedRun observed) {}

    @Override
    public ProgressView progress(long first, long last) {
      return this;
    }

    @Override
    public void step(long step, double loss) {
      if (moments.containsKey(step)) {
        try {
          copy(moments.get(step));
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }

    /** Checkpoints first: in a copy that takes its time no other file may be older than they. */
    private void copy(Path to) throws IOException {
      Files.createDirectory(to);
      for (String name : List.of(".*\\.index", "model.*data.*|checkpoint", "[^.].*")) {
        try (Stream<Path> files = Files.list(run)) {
          for (Path file : files.filter(Files::isRegularFile).toList()) {
            Path copy = to.resolve(file.getFileName());
            boolean isLate = copy.toString().contains("ckpt") && name.startsWith("[");
            if (copy.getFileName().toString().matches(name) && !Files.exists(copy) && !isLate) {
              Files.copy(file, copy);
            }
          }
        }
      }
    }

    @Override
    public void evaluated(long step, Parameters parameters, Evaluation test) {}

    @Override
    public void evaluation(long step, String text) {}

    @Override
    public void close() {}
  }
}
