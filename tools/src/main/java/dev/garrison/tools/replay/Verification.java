package dev.garrison.tools.replay;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.garrison.core.Failure;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Program;
import dev.garrison.core.files.ScratchFolder;
import dev.garrison.core.text.Escape;
import dev.garrison.results.records.ChecksumChain;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.results.records.RunChange;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.notes.ResetWarning;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.Scope;
import dev.garrison.runner.process.Processor;
import dev.garrison.runner.process.Terminal;
import dev.garrison.runner.provenance.Build;
import dev.garrison.runner.provenance.Provenance;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.state.CheckpointStore;
import dev.garrison.runner.stored.Corrections;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Training;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Computes a stretch of a run again, in a temporary folder, and compares the checksums. */
record Verification(PluginRegistry registry, Path dir, OptionValues options) {
  private static final String METRICS = "metrics.csv";
  private static final Pattern STRETCH = Pattern.compile("(\\d{1,18})?\\.\\.(\\d{1,18})?");

  /** Returns the exit status. */
  int run(String stretch, StopSignal stop) throws IOException {
    NavigableMap<Long, StepMetrics> claimed = steps(dir);
    long last = claimed.isEmpty() ? 0 : claimed.lastKey();
    Matcher ends = STRETCH.matcher(stretch);
    boolean readable = ends.matches();
    long from = readable && ends.group(1) != null ? Long.parseLong(ends.group(1)) : 0;
    long to = readable && ends.group(2) != null ? Long.parseLong(ends.group(2)) : last;
    if (!readable || from >= to || to > last) {
      throw UserException.expected("verify", "a stretch within 0.." + last, stretch);
    }
    SavedRun run = SavedRun.read(dir);
    CheckpointStore store = new CheckpointStore(dir, Integer.MAX_VALUE, 1);
    long start = Objects.requireNonNullElse(store.steps().floor(from), 0L);
    refuseUnverifiable(run, stretch, start, claimed, store.steps());
    System.out.printf(
        "then: Garrison %s (%s), %s%nnow:  Garrison %s (%s), %s%n",
        run.get(json -> json.get("garrison").getAsString()),
        run.get(json -> json.get("git-revision").getAsString()),
        run.get(json -> Provenance.machineText(json.getAsJsonObject("machine"))),
        Build.read().version(),
        Build.read().revision(),
        Provenance.machineText(Provenance.machine()));
    NavigableMap<Long, StepMetrics> again = compute(store, start, to, stop);
    if (stop.isAsked()) {
      return Program.INTERRUPTED;
    }
    Optional<Long> firstDifferent =
        LongStream.rangeClosed(start + 1, to)
            .boxed()
            .filter(step -> difference(step, claimed.get(step), again.get(step)).isPresent())
            .findFirst();
    Optional<String> difference =
        firstDifferent.flatMap(step -> difference(step, claimed.get(step), again.get(step)));
    boolean followsReset =
        firstDifferent.isPresent() && reportResets(store, start, firstDifferent.get());
    if (difference.isPresent()
        && (run.options().has("use-gpu") || run.options().has("reuse-gpu"))) {
      throw UserException.option(
              "verify",
              stretch,
              difference.get()
                  + ", but the run had --use-gpu, and other cards or libraries round differently")
          .withRemedy("verify it on the machine that trained it");
    }
    if (firstDifferent.isPresent()) {
      refuseCorrected(run, stretch, firstDifferent.get(), last, store.steps());
    }
    if (!followsReset) {
      difference.ifPresent(text -> considerProcessors(run, stretch, start, to, text));
    }
    for (long step : store.steps().subSet(Math.max(1, start), true, to, true)) {
      if (step == start && step == lastWithoutChecksum(claimed)) {
        System.out.printf("not checked: the checkpoint of step %d is older than checksums%n", step);
      } else if (difference.isEmpty() && !holds(store, step, claimed)) {
        difference =
            Optional.of("the checkpoint of step %d is not the model of that step".formatted(step));
      }
    }
    System.out.println(
        difference
            .map(text -> "differs: " + text)
            .orElse(
                "verified: steps %d to %d, from %s"
                    .formatted(
                        start + 1,
                        to,
                        start == 0 ? "the seed" : "the checkpoint of step " + start)));
    return difference.isPresent() ? Failure.STATUS : 0;
  }

  /**
   * @param start the step from which the run would be computed again
   * @param saved the steps that have a checkpoint
   */
  private static void refuseUnverifiable(
      SavedRun run,
      String stretch,
      long start,
      NavigableMap<Long, StepMetrics> claimed,
      NavigableSet<Long> saved) {
    if (run.options().has("peers")) {
      throw UserException.option("verify", stretch, "one peer's steps depend on its neighbours")
          .withRemedy("verify a run that has all nodes in one process");
    }
    long old = lastWithoutChecksum(claimed);
    if (start < old) {
      Long later = saved.ceiling(old);
      throw UserException.option(
              "verify",
              stretch,
              "steps 1 to %d are older than checksums, so they cannot be verified".formatted(old))
          .withRemedy(
              later == null || later >= claimed.lastKey()
                  ? "later steps can be, from a checkpoint before them: resume with --checkpoint-keep 2 or more"
                  : "try --verify " + later + "..");
    }
    if (run.get(RunChange::all).stream().anyMatch(change -> change.step() >= start)) {
      throw UserException.option(
              "verify",
              stretch,
              "the steps after the checkpoint of step %d have changed settings".formatted(start))
          .withRemedy("try a later stretch");
    }
  }

  /** The last of the steps that format 1 recorded, at the start of a run; 0 if there are none. */
  private static long lastWithoutChecksum(NavigableMap<Long, StepMetrics> claimed) {
    return claimed.values().stream()
        .takeWhile(row -> row.checksum().isEmpty())
        .mapToLong(StepMetrics::step)
        .max()
        .orElse(0);
  }

  private static Optional<String> difference(long step, StepMetrics then, StepMetrics now) {
    if (then == null || now == null) {
      return Optional.of("step %d was not made %s".formatted(step, then == null ? "then" : "now"));
    }
    return then.checksum().equals(now.checksum())
        ? Optional.empty()
        : Optional.of(
            "step %d has the checksum %s, and %s now%s"
                .formatted(
                    step,
                    then.checksum(),
                    now.checksum(),
                    then.missing().equals(now.missing())
                        ? ""
                        : "; workers %s were missing then".formatted(then.missing())));
  }

  private static boolean holds(CheckpointStore store, long step, Map<Long, StepMetrics> claimed)
      throws IOException {
    Optional<Checkpoint> saved = claimed.containsKey(step) ? store.read(step) : Optional.empty();
    if (saved.isEmpty()) {
      return false;
    }
    try (Checkpoint checkpoint = saved.get()) {
      ChecksumChain chain = new ChecksumChain();
      chain.resume(claimed.containsKey(step - 1) ? claimed.get(step - 1).checksum() : "");
      return chain.leadsTo(claimed.get(step).checksum(), checkpoint.parameters());
    }
  }

  private NavigableMap<Long, StepMetrics> compute(
      CheckpointStore store, long start, long to, StopSignal stop) throws IOException {
    try (ScratchFolder scratch = ScratchFolder.create()) {
      if (start > 0) {
        Files.copy(dir.resolve(METRICS), scratch.path().resolve(METRICS));
        try (Checkpoint checkpoint =
            store
                .read(start)
                .orElseThrow(() ->
                    UserException.option(
                        "verify",
                        "the checkpoint of step %d cannot be read; begin earlier"
                            .formatted(start)))) {
          new CheckpointStore(scratch.path(), 1, 1).save(checkpoint);
        }
      }
      RunConfig config =
          RunConfig.of(
              options
                  .without(Flags.in(Scope.LENGTH))
                  .with(Flags.UNTIL_STEP.name(), to)
                  .with(HostFlags.CHECKPOINT_DIR.name(), scratch.path())
                  .with(Flags.EVALUATION_DELTA.name(), -1)
                  .with(Flags.EVALUATION_PERIOD.name(), -1));
      try (Training training = Training.prepare(registry, config, stop, Terminal.width(0))) {
        training.run();
      } catch (DivergedException e) {
        System.err.println("info: " + e.getMessage());
      }
      return steps(scratch.path());
    }
  }

  private static NavigableMap<Long, StepMetrics> steps(Path run) throws IOException {
    NavigableMap<Long, StepMetrics> steps = new TreeMap<>();
    MetricsFile.read(run.resolve(METRICS), row -> steps.put(row.step(), row));
    return steps;
  }

  /**
   * Gives no verdict on steps that another processor computed, and says so where that is unknown.
   */
  private static void considerProcessors(
      SavedRun run, String stretch, long start, long to, String difference) {
    String here = Processor.describe();
    List<Optional<String>> used = run.get(json -> processors(run, start, to));
    Optional<String> other =
        used.stream().flatMap(Optional::stream).filter(name -> !name.equals(here)).findFirst();
    if (other.isPresent()) {
      throw UserException.option(
              "verify",
              stretch,
              "%s, but processors round differently, and the run had (%s), not (%s)"
                  .formatted(difference, other.get(), here))
          .withRemedy("verify it on that kind of processor");
    }
    if (used.contains(Optional.<String>empty())) {
      System.out.println(
          "not known: the run's processors; another kind than this one gives other checksums");
    }
  }

  /**
   * Prints the resets after {@code start} that can explain a step; returns whether there are any.
   */
  private static boolean reportResets(CheckpointStore store, long start, long differentStep)
      throws IOException {
    try (Checkpoint latest = store.latest().orElse(null)) {
      List<ResetWarning> resets =
          latest == null
              ? List.of()
              : ResetWarning.in(latest.stateUnder(ResetWarning.PART)).stream()
                  .filter(reset -> reset.step() > start && reset.step() <= differentStep)
                  .toList();
      resets.forEach(reset -> System.out.println(Escape.oneLine(reset.text())));
      return !resets.isEmpty();
    } catch (UserException e) {
      System.out.println("not known: whether workers were reset; " + e.getMessage());
      return false;
    }
  }

  /** Gives no verdict on a step that an earlier release computed in another way than today's. */
  private void refuseCorrected(
      SavedRun run, String stretch, long step, long last, NavigableSet<Long> saved) {
    for (JsonObject part : run.get(json -> parts(run, step - 1, step).toList())) {
      List<String> corrected =
          run.get(json ->
              Corrections.since(
                  registry, SavedRun.formatOf(part), part.getAsJsonObject("identity")));
      if (!corrected.isEmpty()) {
        long end = part.has("last-step") ? part.get("last-step").getAsLong() : last;
        Long later = saved.ceiling(end);
        throw UserException.option(
                "verify",
                stretch,
                "steps %d to %d cannot be checked: since this run, %s"
                    .formatted(part.get("first-step").getAsLong() + 1, end, corrected.get(0)))
            .withRemedy(
                "verify them with Garrison %s%s"
                    .formatted(
                        part.get("garrison").getAsString(),
                        later != null && later < last ? ", or try --verify " + later + ".." : ""));
      }
    }
  }

  /** Returns the descriptions of the run's parts that overlap the stretch. */
  private static Stream<JsonObject> parts(SavedRun run, long start, long to) {
    return run.parts().stream()
        .filter(part -> part.get("first-step").getAsLong() < to)
        .filter(part -> !part.has("last-step") || part.get("last-step").getAsLong() > start);
  }

  /** One for each part of the run within the stretch; unknown for nodes, and in older runs. */
  private static List<Optional<String>> processors(SavedRun run, long start, long to) {
    return parts(run, start, to)
        .map(part ->
            Optional.ofNullable(part.getAsJsonObject("machine").get("processor"))
                .filter(name -> !part.getAsJsonObject("run").has("cluster"))
                .map(JsonElement::getAsString))
        .toList();
  }
}
