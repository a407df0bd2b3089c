package dev.garrison.compare.leaderboard;

import static java.util.Comparator.comparingDouble;

import dev.garrison.compare.leaderboard.RateSearch.Candidate;
import dev.garrison.compare.options.HeldOut;
import dev.garrison.compare.options.StandardAttacks;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.compare.sweep.store.SweepWorker;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Training;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Makes the runs of one defence in one setting, in this process. It tunes the rate on validation
 * examples. Then the first seed meets every attack, and the others meet the worst ones so far.
 */
record CellRuns(CellJob job, PluginRegistry registry, StopSignal stop) {
  private static final int REPEATED_ATTACKS = 3;
  private static final String VALIDATION_SHARE = "0.1";

  /**
   * Returns a measurement for each seed, or the reason why the defence refuses the setting.
   *
   * @throws CancellationException if the program was asked to stop
   */
  Results measure() {
    Optional<Double> anyRate = job.rates().stream().findFirst();
    try {
      prepare(options(anyRate, Measurement.CLEAN, job.seeds().get(0))).close();
    } catch (UserException refused) {
      Results.Refusal refusal =
          new Results.Refusal(job.defence(), job.setting(), refused.getMessage());
      return Results.measuredHere(Protocol.VERSION, List.of(), List.of(refusal));
    }
    Optional<Candidate> tuned =
        job.rates().size() > 1
            ? Optional.of(new RateSearch(job.attacks(), this::validate).best(job.rates()))
            : Optional.empty();
    Optional<Double> rate = tuned.map(Candidate::rate).or(() -> anyRate);
    List<Measurement> measurements = new ArrayList<>();
    List<String> attacks = job.attacks();
    for (long seed : job.seeds()) {
      List<Measurement.Run> runs =
          Stream.concat(Stream.of(Measurement.CLEAN), attacks.stream())
              .flatMap(attack -> test(rate, attack, seed).stream())
              .toList();
      Measurement measured = Measurement.of(job, rate, tuned.map(Candidate::worst), seed, runs);
      measurements.add(measured);
      attacks = worstAttacks(measured, tuned);
    }
    return Results.measuredHere(Protocol.VERSION, measurements, List.of());
  }

  /** Returns those of a seed's attacks that left the least, on that seed or in tuning. */
  private List<String> worstAttacks(Measurement measured, Optional<Candidate> tuned) {
    Map<String, Double> tested = measured.accuracy();
    ToDoubleFunction<String> least =
        attack -> Math.min(tested.get(attack), tuned.map(rate -> rate.under(attack)).orElse(1.0));
    return job.attacks().stream()
        .filter(tested::containsKey)
        .sorted(comparingDouble(least))
        .limit(REPEATED_ATTACKS)
        .toList();
  }

  private double validate(double rate, String attack, long seed) {
    OptionValues run = options(Optional.of(rate), attack, seed);
    String key = EvaluationLine.VALIDATION + EvaluationLine.ACCURACY;
    return train(HeldOut.of(registry, run, VALIDATION_SHARE), attack)
        .map(scores -> scores.getOrDefault(key, 0.0))
        .orElse(1.0);
  }

  private Optional<Measurement.Run> test(Optional<Double> rate, String attack, long seed) {
    return train(options(rate, attack, seed), attack)
        .map(
            scores -> {
              double accuracy = scores.getOrDefault(EvaluationLine.ACCURACY, 0.0);
              boolean madeEveryUpdate = scores.getOrDefault(StoredRun.Result.SKIPPED, 1.0) == 0;
              double millis =
                  madeEveryUpdate
                      ? scores.getOrDefault(StoredRun.Result.DEFENCE_MS, Double.NaN)
                      : Double.NaN;
              return new Measurement.Run(attack, accuracy, millis);
            });
  }

  /**
   * Returns a run's scores, of which a diverged run has none. The result is empty if silence has
   * halted the run, since that only shows how many proposals the rule asks for. Any other halt
   * counts, or a rule could escape an attack by giving up.
   */
  private Optional<Map<String, Double>> train(OptionValues run, String attack) {
    Map<String, Double> scores;
    try (Training training = prepare(run)) {
      scores = SweepWorker.score(training).scores();
    }
    if (stop.isAsked()) {
      throw new CancellationException();
    }
    boolean silenced =
        attack.equals(Protocol.SILENT) && scores.containsKey(StoredRun.Result.SKIPPED_MOST);
    return silenced ? Optional.empty() : Optional.of(scores);
  }

  private Training prepare(OptionValues run) {
    return Training.prepare(registry, RunConfig.of(run), stop, 0);
  }

  private OptionValues options(Optional<Double> rate, String attack, long seed) {
    OptionValues run =
        OptionValues.of(job.options())
            .with("seed", seed)
            .with("checkpoint-dir", "-")
            .with("no-progress", List.of());
    if (rate.isPresent()) {
      run = run.with("learning-rate", Protocol.fallingRate(rate.get(), job.steps()));
    }
    if (attack.equals(Measurement.CLEAN)) {
      return run;
    }
    String timed = StandardAttacks.timed(registry, attack, job::steps);
    return run.with("attack", StandardAttacks.strongest(registry, timed));
  }
}
