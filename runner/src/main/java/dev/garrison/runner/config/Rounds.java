package dev.garrison.runner.config;

import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.options.Flags;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Which workers take part in a step of the server, what they compute, and how much each counts.
 *
 * @param localSteps local SGD steps that a worker makes before it sends the resulting change of the
 *     parameters; 0 if it sends a gradient
 * @param localLearningRate learning-rate schedule of the local steps; empty if there are none
 * @param localMomentum momentum of the local steps
 * @param participants number of workers drawn for each step; n for all
 * @param declared number of Byzantine workers among those drawn for a step, as the rule is told
 * @param weighted whether workers are weighted by their numbers of examples rather than equally
 * @param weightCap greatest weight of a worker
 * @param sampledAttackers number of attackers drawn for each attacked step; empty for chance
 */
public record Rounds(
    int localSteps,
    Optional<PluginSpec> localLearningRate,
    float localMomentum,
    int participants,
    int declared,
    boolean weighted,
    OptionalLong weightCap,
    Optional<Integer> sampledAttackers) {
  /** Leaves it to chance how many attackers a sample has. */
  public Rounds(
      int localSteps,
      Optional<PluginSpec> localLearningRate,
      float localMomentum,
      int participants,
      int declared,
      boolean weighted,
      OptionalLong weightCap) {
    this(
        localSteps,
        localLearningRate,
        localMomentum,
        participants,
        declared,
        weighted,
        weightCap,
        Optional.empty());
  }

  /**
   * Reads the settings.
   *
   * @param workers n
   * @param byzantine declared number f of all Byzantine workers, at most n
   * @param length number of steps of the run; non-positive if it is not known
   * @param remote whether workers are on a cluster or are sites, and not simulated in this process
   */
  static Rounds read(
      OptionValues options, int workers, int byzantine, long length, boolean remote) {
    Flags.LOCAL_LEARNING_RATE.checkCompany(options);
    int steps = Flags.LOCAL_STEPS.find(options).orElse(0);
    boolean weighted = Flags.WEIGHTS.get(options).equals("examples");
    if (steps > 0 && !Flags.LOCAL_LEARNING_RATE.isGiven(options)) {
      throw Flags.LOCAL_STEPS
          .refusal("needs a rate for these steps as well")
          .withRemedy("give --local-learning-rate fixed,initial-rate:0.1, for example");
    }
    if (!weighted) {
      Flags.WEIGHT_CAP.refuseIfGiven(options, "goes with --weights examples");
    }
    int participants = participants(options, workers);
    if (participants == workers) {
      Flags.SAMPLED_ATTACKERS.refuseIfGiven(
          options, "goes with --participation: otherwise all workers take part");
    }
    return new Rounds(
        steps,
        Flags.LOCAL_LEARNING_RATE.find(options),
        Flags.LOCAL_MOMENTUM.get(options).floatValue(),
        participants,
        declared(options, new DrawnFaults(workers, byzantine, participants), length, remote),
        weighted,
        Flags.WEIGHT_CAP.find(options).map(OptionalLong::of).orElse(OptionalLong.empty()),
        Flags.SAMPLED_ATTACKERS.find(options));
  }

  /** Reads an integer as a number of workers, and a decimal number as a share of them. */
  private static int participants(OptionValues options, int workers) {
    Optional<String> text = Flags.PARTICIPATION.find(options);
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
    throw Flags.PARTICIPATION.expected(
        "a number of workers from 1 to --nb-workers %d, or a share of them like 0.3"
            .formatted(workers),
        text.get());
  }

  /**
   * Reads how many Byzantine workers a rule has to withstand at one step. The workers drawn may
   * include all of them, unless that is improbable or the run is a simulation.
   */
  private static int declared(
      OptionValues options, DrawnFaults faults, long length, boolean remote) {
    int all = Math.min(faults.byzantine(), faults.drawn());
    if (!Flags.ROUND_F.isGiven(options)) {
      return all;
    }
    int declared = Flags.ROUND_F.get(options);
    if (faults.drawn() == faults.workers()) {
      throw Flags.ROUND_F.refusal("goes with --participation: otherwise all workers take part");
    }
    if (declared > all) {
      throw Flags.ROUND_F.expected(
          "at most %d: no sample has more Byzantine workers".formatted(all), declared);
    }
    if (remote) {
      SamplingRisk.refuseIfProbable(faults, declared, length);
    }
    return declared;
  }

  /** The same with all workers of another population at every step. */
  Rounds ofAll(WorkerRoles population) {
    return new Rounds(
        localSteps,
        localLearningRate,
        localMomentum,
        population.workers(),
        population.declared(),
        weighted,
        weightCap,
        sampledAttackers);
  }

  /** The same with as many workers in a step as an asynchronous server waits for. */
  Rounds ofWindow(int buffer, int byzantine) {
    return new Rounds(
        localSteps,
        localLearningRate,
        localMomentum,
        buffer,
        Math.min(buffer, byzantine),
        weighted,
        weightCap,
        sampledAttackers);
  }

  /** Number of batches that a worker processes in one step of the server. */
  public int batches() {
    return Math.max(1, localSteps);
  }
}
