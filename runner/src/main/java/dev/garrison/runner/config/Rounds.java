package dev.garrison.runner.config;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Which workers take part in a step of the server, what they compute, and how much each counts.
 *
 * @param localSteps local SGD steps that a worker makes before it sends the resulting change of the
 *     parameters; 0 if it sends a gradient
 * @param localLearningRate learning-rate schedule of the local steps; empty if there are none
 * @param participants number of workers drawn for each step; n for all
 * @param declared number of Byzantine workers among those drawn for a step, as the rule is told
 * @param weighted whether workers are weighted by their numbers of examples rather than equally
 * @param weightCap greatest weight of a worker
 */
public record Rounds(
    int localSteps,
    Optional<PluginSpec> localLearningRate,
    int participants,
    int declared,
    boolean weighted,
    OptionalLong weightCap) {
  private static final String STEPS = "local-steps";
  private static final String RATE = "local-learning-rate";
  private static final String PARTICIPATION = "participation";
  private static final String ROUND_F = "round-f";
  private static final String WEIGHTS = "weights";
  private static final String CAP = "weight-cap";

  /**
   * Reads the settings.
   *
   * @param workers n
   * @param byzantine declared number f of all Byzantine workers, at most n
   * @param length number of steps of the run; non-positive if it is not known
   */
  static Rounds read(OptionValues options, int workers, int byzantine, long length) {
    int steps = options.has(STEPS) ? options.integer(STEPS, 0, 1) : 0;
    boolean weighted = weighted(options);
    if (steps > 0 && !options.has(RATE)) {
      throw UserException.option(STEPS, "needs a rate for these steps as well")
          .withRemedy("give --local-learning-rate fixed,initial-rate:0.1, for example");
    }
    for (String option : ImmutableList.of(RATE, RATE + "-args")) {
      if (steps == 0 && options.has(option)) {
        throw UserException.option(option, "goes with --local-steps K");
      }
    }
    if (!weighted && options.has(CAP)) {
      throw UserException.option(CAP, "goes with --weights examples");
    }
    int participants = participants(options, workers);
    return new Rounds(
        steps,
        options.plugin(RATE).map(LearningRates::read),
        participants,
        declared(options, new DrawnFaults(workers, byzantine, participants), length),
        weighted,
        options.has(CAP) ? OptionalLong.of(options.integer(CAP, 0, 1)) : OptionalLong.empty());
  }

  private static boolean weighted(OptionValues options) {
    String text = options.text(WEIGHTS).orElse("equal");
    if (!text.equals("equal") && !text.equals("examples")) {
      throw UserException.expected(WEIGHTS, "examples or equal", text);
    }
    return text.equals("examples");
  }

  /** Reads an integer as a number of workers, and a decimal number as a share of them. */
  private static int participants(OptionValues options, int workers) {
    Optional<String> text = options.text(PARTICIPATION);
    if (text.isEmpty()) {
      return workers;
    }
    Integer number = Ints.tryParse(text.get());
    Double share = number == null ? Doubles.tryParse(text.get()) : null;
    if (number != null && number >= 1 && number <= workers) {
      return number;
    } else if (share != null && share > 0 && share <= 1) {
      return (int) Math.ceil(share * workers);
    }
    throw UserException.expected(
        PARTICIPATION,
        "a number of workers from 1 to --nb-workers %d, or a share of them like 0.3"
            .formatted(workers),
        text.get());
  }

  /**
   * Reads how many Byzantine workers a rule has to withstand at one step. The workers drawn may
   * include all of them, unless that is improbable.
   */
  private static int declared(OptionValues options, DrawnFaults faults, long length) {
    int all = Math.min(faults.byzantine(), faults.drawn());
    if (!options.has(ROUND_F)) {
      return all;
    }
    int declared = options.integer(ROUND_F, 0, 0);
    if (faults.drawn() == faults.workers()) {
      throw UserException.option(
          ROUND_F, "goes with --participation: otherwise all workers take part");
    }
    if (length <= 0) {
      throw UserException.option(
              ROUND_F, "needs the number of steps, to know how probable such a draw is")
          .withRemedy("give --max-step or --until-step");
    }
    int least = faults.least(length);
    if (declared < least || declared > all) {
      throw UserException.expected(
          ROUND_F,
          ("%d to %d: with fewer, the chance that some of %d steps draws more Byzantine workers is"
                  + " over 1 %%")
              .formatted(least, all, length),
          Integer.toString(declared));
    }
    return declared;
  }

  /** The same with all workers of another population at every step. */
  Rounds ofAll(WorkerRoles population) {
    return new Rounds(
        localSteps,
        localLearningRate,
        population.workers(),
        population.declared(),
        weighted,
        weightCap);
  }

  /** The same with as many workers in a step as an asynchronous server waits for. */
  Rounds ofWindow(int buffer, int byzantine) {
    return new Rounds(
        localSteps, localLearningRate, buffer, Math.min(buffer, byzantine), weighted, weightCap);
  }

  /** Number of batches that a worker processes in one step of the server. */
  public int batches() {
    return Math.max(1, localSteps);
  }
}
