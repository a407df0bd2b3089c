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
import dev.garrison.runner.trainers.StopSignal;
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
        Cost one = measure(manifests, kind.get(0), stop);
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
      tryOut(manifests, RunConfig.of(options), new StepTimer(WARMING, seconds -> false, stop));
    }
    return Machine.peakMemory().orElse(1 << 30);
  }

  private static Cost measure(Manifests manifests, Manifest run, StopSignal stop)
      throws IOException {
    try (ScratchFolder scratch = ScratchFolder.create()) {
      OptionValues options = OptionValues.of(run.options());
      StepTimer timer = new StepTimer(WARMING, seconds -> false, stop);
      long start = System.nanoTime();
      tryOut(manifests, trial(options, scratch.path()), timer);
      long measured = System.nanoTime() - start;
      try (Stream<Path> files = Files.walk(scratch.path())) {
        long bytes = files.mapToLong(file -> file.toFile().length()).sum();
        return new Cost(
            timer.seconds(Manifests.config(options, scratch.path()), measured),
            (double) bytes + timer.steps() * METRICS_BYTES);
      }
    }
  }

  private static void tryOut(Manifests manifests, RunConfig config, StepTimer timer) {
    try {
      timer.run(manifests.registry(), config);
    } catch (RuntimeException e) {
      // The sweep reports it with the run itself, and makes the others
      System.err.println("warn: a trial run fails: " + PluginBlame.reason(e, manifests.registry()));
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
}
