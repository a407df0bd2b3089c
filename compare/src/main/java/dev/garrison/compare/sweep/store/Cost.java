package dev.garrison.compare.sweep.store;

import com.google.common.collect.Sets;
import com.google.gson.JsonObject;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginBlame;
import dev.garrison.core.files.ScratchFolder;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.Scope;
import dev.garrison.runner.process.Machine;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.ObservedRun;
import dev.garrison.runner.training.ProgressView;
import dev.garrison.runner.training.RunObserver;
import dev.garrison.runner.training.Training;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What runs take on this machine, roughly. It comes from the first steps of one run of each kind.
 *
 * @param seconds one after the other, each with all cores
 * @param disk in bytes, without recorded proposals
 */
public record Cost(double seconds, double disk) {
  private static final int METRICS_BYTES = 130;

  /** Java needs this long to compile a rule; its first steps say little. */
  private static final Duration WARMING = Duration.ofSeconds(1);

  /** Measures. Asked to stop, it returns what it has. */
  public static Cost of(Manifests manifests, List<Manifest> runs, StopSignal stop)
      throws IOException {
    double seconds = 0;
    double disk = 0;
    for (List<Manifest> kind : runs.stream().collect(Collectors.groupingBy(Cost::kind)).values()) {
      if (!stop.isAsked()) {
        Cost one = new Probe(stop).measure(manifests, kind.get(0));
        seconds += one.seconds * kind.size();
        disk += one.disk * kind.size();
      }
    }
    return new Cost(seconds, disk);
  }

  /** The bytes of memory that a process needs, from two steps of the largest run of each model. */
  public static long memory(Manifests manifests, List<Manifest> runs, StopSignal stop)
      throws IOException {
    for (List<Manifest> model :
        runs.stream().collect(Collectors.groupingBy(run -> kind(run).get("experiment"))).values()) {
      Manifest largest =
          Collections.max(
              model, Comparator.comparingInt(run -> run.settings().get("nb-workers").getAsInt()));
      OptionValues options = OptionValues.of(largest.options());
      options =
          options
              .without(
                  Sets.filter(
                      options.given(),
                      name ->
                          name.matches(
                              "(evaluation|checkpoint|summary|record)-.*|until-step|max-epoch")))
              .with(Flags.MAX_STEP.name(), 2)
              .with(HostFlags.CHECKPOINT_DIR.name(), "-")
              .with(Flags.EVALUATION_DELTA.name(), -1)
              .with(Flags.EVALUATION_PERIOD.name(), -1);
      tryOut(manifests, RunConfig.of(options), stop, new RunObserver() {});
    }
    return Machine.peakMemory().orElse(1 << 30);
  }

  private static void tryOut(
      Manifests manifests, RunConfig config, StopSignal stop, RunObserver observer) {
    try (Training training = Training.observed(manifests.registry(), config, stop, observer)) {
      training.run();
    } catch (RuntimeException e) {
      // The sweep reports it with the run itself, and makes the others
      if (!(e instanceof DivergedException)) {
        System.err.println(
            "warn: a trial run fails: " + PluginBlame.reason(e, manifests.registry()));
      }
    }
  }

  /**
   * A run that evaluates only at both ends, where that can be timed, and only if the real one does.
   */
  static RunConfig trial(OptionValues options, Path folder) {
    OptionValues plain = options.without(Flags.in(Scope.RECORDING));
    RunConfig real = Manifests.config(plain, folder);
    if (!real.evaluates()) {
      return real;
    }
    return Manifests.config(
        plain
            .without(Flags.in(Scope.EVALUATION))
            .with(Flags.EVALUATION_DELTA.name(), Integer.MAX_VALUE),
        folder);
  }

  private static JsonObject kind(Manifest run) {
    JsonObject kind = run.settings().deepCopy();
    List.of(
            "seed",
            "byzantine-ids",
            "local-attack-ids",
            "learning-rate",
            "worker-momentum",
            "optimizer")
        .forEach(kind::remove);
    kind.getAsJsonObject("experiment").getAsJsonObject("args").remove("partition");
    return kind;
  }

  /** Stops a run after two steps or more, and keeps the shortest. */
  private static final class Probe implements RunObserver, ProgressView {
    private final StopSignal enough = new StopSignal();
    private long steps;
    private long first;
    private long latest;
    private long shortest;
    private volatile long evaluation;
    private long epoch = 1;

    Probe(StopSignal stop) {
      stop.whenAsked(enough::ask);
    }

    Cost measure(Manifests manifests, Manifest run) throws IOException {
      try (ScratchFolder scratch = ScratchFolder.create()) {
        OptionValues options = OptionValues.of(run.options());
        long start = System.nanoTime();
        tryOut(manifests, trial(options, scratch.path()), enough, this);
        long fixed = System.nanoTime() - start - (latest - first);
        long delta =
            Manifests.config(options, scratch.path()).inSteps(() -> epoch).evaluation().delta();
        try (Stream<Path> files = Files.walk(scratch.path())) {
          return new Cost(
              (fixed
                      + (double) steps * shortest
                      + (delta > 0 ? (double) steps / delta * evaluation : 0))
                  / 1e9,
              (double) files.mapToLong(file -> file.toFile().length()).sum()
                  + steps * METRICS_BYTES);
        }
      }
    }

    @Override
    public void begin(ObservedRun run) {
      epoch = run.stepsPerEpoch();
    }

    @Override
    public ProgressView progress(long before, long last) {
      steps = last;
      return this;
    }

    @Override
    public void step(long step, double loss) {
      long now = System.nanoTime();
      if (step == 1) {
        first = now;
      } else {
        shortest = step == 2 ? now - latest : Math.min(shortest, now - latest);
      }
      latest = now;
      if (now - first > WARMING.toNanos()) {
        enough.ask();
      }
    }

    @Override
    public void evaluation(long step, String text) {
      evaluation = System.nanoTime() - latest;
    }

    @Override
    public void close() {}
  }
}
