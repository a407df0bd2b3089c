package dev.garrison.runner.recommendation;

import com.google.common.math.IntMath;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.recommendation.GradientProbe.Measurement;
import dev.garrison.runner.recommendation.RateLadder.Score;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trials.TrialOptions;
import dev.garrison.runner.trials.TrialRun;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.function.Function;
import org.apache.logging.log4j.LogManager;

/**
 * Tries rates in short runs of the real trainer and defence, with and without f attackers, and
 * scores them on held-out rows. Not thread-safe.
 *
 * <p>The attackers run {@code resonance}, or {@code ascent} if workers keep no momentum. With
 * balanced classes, the rows come from the workers that have the most classes.
 */
final class RateTrial {
  /** In half as many steps, an attack has no time to upset a rate that is too high. */
  private static final int MAX_STEPS = 40;

  /** The gradients of one worker in a trial of local steps. */
  private static final int LOCAL_GRADIENTS = 100;

  /** A run with fewer gradients for each worker makes no trial. */
  private static final int MIN_RUN_GRADIENTS = 4;

  /**
   * The factor on the power of a trial's schedule. A long run stays near its peak for many steps,
   * and a trial that left it at once would favour rates that are too high.
   */
  private static final double FLATTENING = 0.25;

  /** A net that keeps a smaller share of its nonzero gradient values is dying. */
  private static final double MIN_ACTIVE_SHARE = 0.45;

  /** The attacks try one row of each shape that they know, which costs about a step. */
  private static final String CHEAP_SEARCH = ",evaluations:5,distinct:false";

  /** Makes the choices that a rung of the ladder stands for. */
  interface Rungs {
    /** Completes a copy of the run's choices, for a trial of some steps. */
    void choose(Choices copy, double rung, int steps);
  }

  private final Choices run;
  private final GradientProbe probe;
  private final Rungs rungs;
  private final int localSteps;
  private final long runSteps;
  private final int steps;
  private final int scoredBatches;
  private final Measurement initial;
  private final RateLadder ladder;

  RateTrial(Choices run, GradientProbe probe, Rungs rungs) {
    this.run = run;
    this.probe = probe;
    this.rungs = rungs;
    localSteps = Math.min(run.config.rounds().localSteps(), LOCAL_GRADIENTS);
    runSteps = run.lastStep(0);
    steps = length(runSteps, Math.max(1, localSteps));
    scoredBatches = steps * Math.max(1, localSteps);
    initial = probe.ofInitial(model -> probe.score(model, scoredBatches));
    probe.guardUserCode(initial.norm());
    ladder = new RateLadder(this::clean, this::attacked);
  }

  /** Returns at most a third of the run's steps, or one round; 0 if the run is only a check. */
  private static int length(long runSteps, int gradientsPerStep) {
    int most =
        Math.min(MAX_STEPS, IntMath.divide(LOCAL_GRADIENTS, gradientsPerStep, RoundingMode.UP));
    if (runSteps <= 0 || runSteps / 3 >= most) {
      return most;
    }
    return runSteps * gradientsPerStep < MIN_RUN_GRADIENTS ? 0 : (int) Math.max(1, runSteps / 3);
  }

  /**
   * Returns the best rung.
   *
   * @param start the rung that stands unless another is clearly better
   * @param startIfFitted the same for a user's weights that fit the data already, so that wrong
   *     labels or a trial at the usual start would double their loss
   */
  double search(int start, int startIfFitted) {
    boolean mayFit = start != startIfFitted && run.startsFromOwnWeights();
    boolean knowsLabels =
        mayFit
            && isSpoiled(probe.ofInitial(model -> probe.lossWithWrongLabels(model, scoredBatches)));
    int first = knowsLabels ? startIfFitted : start;
    if (steps == 0) {
      return first;
    }
    try {
      boolean isHarmed = mayFit && !knowsLabels && isSpoiled(ladder.cleanLoss(start));
      return ladder.search(isHarmed ? startIfFitted : first);
    } catch (UserException e) {
      // A trial has other attackers and fewer rows, so it can fail where the run does not
      run.notes.add("the rate is a first guess, since its trial failed: " + e.getMessage());
      return first;
    }
  }

  /** Returns whether a rung has killed the net or made it diverge, without an attack. */
  boolean ruins(double rung) {
    return Double.isInfinite(ladder.cleanLoss(rung));
  }

  /** Returns whether a loss is over twice the initial one. New nets die too, so it is finite. */
  private boolean isSpoiled(double loss) {
    return Double.isFinite(loss) && loss - initial.loss() > Math.abs(initial.loss());
  }

  private Score clean(double rung) {
    // Unscaled inputs cost a net units even at a rate that suits it, and so does unlearning a task.
    // Such a net may lose them as long as it learns, if its steps are clipped.
    boolean mayUnlearn = rung == 0 && HostFlags.INIT_FROM.isGiven(run.given);
    boolean mayLoseUnits = localSteps == 0 && (rung < 0 || mayUnlearn);
    Score score =
        train(
            trial(rung),
            model -> {
              Measurement heldOut = probe.score(model, scoredBatches);
              Score found = score(model, heldOut.loss());
              return isDying(heldOut) && !(mayLoseUnits && found.hasLearnt())
                  ? Score.RUINED
                  : found;
            });
    return logged(rung, "no attack", score);
  }

  /** A linear model has no units, and its gradient vanishes only where it has learnt. */
  private boolean isDying(Measurement trained) {
    return !run.isLinear() && trained.active() < MIN_ACTIVE_SHARE * initial.active();
  }

  private Score attacked(double rung) {
    if (run.config.population().declared() == 0) {
      return new Score(Double.NEGATIVE_INFINITY, 0, true);
    }
    TrialRun trial = trial(rung);
    // Momentum makes too high a rate oscillate, and without it the steady push does more harm
    RunConfig tried = RunConfig.of(trial.options()).withOptimizersMomentum(run.registry);
    String attack = tried.momentum().beta() > 0 ? "resonance" : "ascent";
    TrialRun attacked = trial.attackedBy(PluginSpec.parse(attack + CHEAP_SEARCH));
    Score score = train(attacked, model -> score(model, probe.score(model, scoredBatches).loss()));
    return logged(rung, attack, score);
  }

  private static Score logged(double rung, String attack, Score score) {
    LogManager.getLogger().debug("rung {} has the loss {} under {}", rung, score.loss(), attack);
    return score;
  }

  private TrialRun trial(double rung) {
    Choices copy = run.copy();
    rungs.choose(copy, rung, steps);
    Optional<FallingRate> falling =
        Flags.LEARNING_RATE.find(copy.chosen()).flatMap(FallingRate::of);
    falling
        .filter(rate -> !rate.holds())
        .ifPresent(rate ->
            copy.schedule(new FallingRate(rate.peak(), rate.power() * FLATTENING, rate.ends())));
    OptionValues options = ChainChoice.combine(run.given, copy.chosen());
    if (localSteps > 0) {
      options = options.with(Flags.LOCAL_STEPS.name(), localSteps);
    }
    // A user's schedule still has the length of the run
    long length = falling.isPresent() ? steps : runSteps;
    return probe.affordable(TrialOptions.of(run.registry, options, length, steps));
  }

  private Score train(TrialRun trial, Function<Parameters, Score> score) {
    try {
      return probe.train(trial, score);
    } catch (DivergedException e) {
      return Score.RUINED;
    }
  }

  private Score score(Parameters model, double loss) {
    double mislabelled = probe.lossWithWrongLabels(model, scoredBatches);
    if (!Double.isFinite(loss + mislabelled)) {
      return Score.RUINED;
    }
    // About two standard errors. A good model's loss comes from a few mistakes, so it deviates by
    // about half the geometric mean of the losses with right and wrong labels.
    long examples = Math.max(1, probe.scoredExamples(scoredBatches));
    double margin = Math.sqrt(Math.abs(loss * mislabelled) / examples);
    return new Score(loss, margin, mislabelled - loss > margin);
  }
}
