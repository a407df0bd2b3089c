package dev.garrison.compare.leaderboard;

import static java.util.Comparator.comparingDouble;

import dev.garrison.compare.leaderboard.Measurement.Constant;
import dev.garrison.compare.leaderboard.Measurement.Unattacked;
import dev.garrison.compare.leaderboard.RateSearch.Candidate;
import dev.garrison.compare.options.HeldOut;
import dev.garrison.compare.options.StandardAttacks;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.compare.sweep.store.SweepWorker;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.scores.Metric;
import dev.garrison.results.scores.Scores;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Training;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.ToDoubleFunction;

/**
 * Makes the runs of one defence in one setting, in this process. It tunes two rates on validation
 * examples: one for the worst attack, and one for no attack. Then the first seed meets every
 * attack, and the others meet the worst ones so far.
 */
final class CellRuns {
  private static final int REPEATED_ATTACKS = 3;
  private static final String VALIDATION_SHARE = "0.1";

  private final CellJob job;
  private final PluginRegistry registry;
  private final StopSignal stop;

  /** The greatest accuracies of a constant answer that the runs have reported. */
  private double testConstant;

  private double tuningConstant;

  CellRuns(CellJob job, PluginRegistry registry, StopSignal stop) {
    this.job = job;
    this.registry = registry;
    this.stop = stop;
  }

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
    Optional<Candidate> tuned = Optional.empty();
    Optional<Double> cleanRate = Optional.empty();
    if (job.rates().size() > 1) {
      RateSearch search = new RateSearch(job.attacks(), this::validate);
      tuned = Optional.of(search.best(job.rates()));
      cleanRate = Optional.of(search.bestWithoutAttack(job.rates()));
    }
    Optional<Double> rate = tuned.map(Candidate::rate).or(() -> anyRate);
    List<Measurement> measurements = new ArrayList<>();
    List<String> attacks = job.attacks();
    for (long seed : job.seeds()) {
      Measurement.Run clean = test(rate, Measurement.CLEAN, seed).orElseThrow();
      List<Measurement.Run> runs = new ArrayList<>(List.of(clean));
      attacks.forEach(attack -> test(rate, attack, seed).ifPresent(runs::add));
      Optional<Unattacked> unattacked = Optional.empty();
      if (cleanRate.isPresent()) {
        Measurement.Run best =
            cleanRate.equals(rate) ? clean : test(cleanRate, Measurement.CLEAN, seed).orElseThrow();
        unattacked = Optional.of(new Unattacked(cleanRate.get(), best.accuracy()));
      }
      Constant constant = new Constant(testConstant, tuningConstant);
      Measurement measured =
          Measurement.of(job, rate, tuned.map(Candidate::worst), seed, runs, unattacked, constant);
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
        .map(scores -> {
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
      if (!scores.isEmpty() && !stop.isAsked()) {
        testConstant = Math.max(testConstant, constant(training.scorecard().test()));
        tuningConstant = Math.max(tuningConstant, constant(training.scorecard().validation()));
      }
    }
    if (stop.isAsked()) {
      throw new CancellationException();
    }
    boolean silenced =
        attack.equals(Protocol.SILENT) && scores.containsKey(StoredRun.Result.SKIPPED_MOST);
    return silenced ? Optional.empty() : Optional.of(scores);
  }

  private static double constant(Optional<Scores> scores) {
    return scores.isPresent() ? scores.get().baseline(Metric.ACCURACY).orElse(0) : 0;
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
