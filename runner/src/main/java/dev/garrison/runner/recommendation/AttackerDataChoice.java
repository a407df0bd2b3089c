package dev.garrison.runner.recommendation;

import dev.garrison.core.OptionValues;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.python.PythonExperiment;
import dev.garrison.runner.config.AttackerData;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.AttackerDataOption;
import dev.garrison.runner.options.Flags;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Chooses {@code --attacker-data} for a single run as for a comparison, so that runs of a seed
 * differ only in their attacks, whichever command makes them.
 */
public final class AttackerDataChoice {
  private AttackerDataChoice() {}

  /**
   * Returns a run that says what its attackers hold. One that resumes keeps what it had.
   *
   * @param data the run's, asked for only by a new run with attackers
   */
  public static RunConfig complete(RunConfig run, Supplier<Experiment> data) {
    OptionValues options = run.options();
    if (!AttackerDataOption.isLeftOpen(options)) {
      return run;
    }
    Optional<String> stored =
        run.resumed()
            .map(saved -> AttackerDataOption.namedIn(saved.options()))
            .flatMap(Flags.ATTACKER_DATA::find);
    List<Long> seeds = List.of(run.numerics().seed().value());
    String value = stored.orElseGet(() -> choose(run, data.get(), seeds).word());
    return run.withOptions(options.with(Flags.ATTACKER_DATA.name(), value));
  }

  /**
   * Chooses for the runs of some seeds. Attackers hold parts of their own, as real ones do, so that
   * the run without an attack is a plain run. Copies would give that run workers with equal data,
   * whom a rule that rewards agreement prefers to all others. So they are chosen only if there is
   * no plain run, since the examples can be divided among the honest workers alone.
   *
   * @param attacked any of them under attack
   */
  public static AttackerData choose(RunConfig attacked, Experiment data, List<Long> seeds) {
    if (AttackerData.obstacleToCopies(attacked).isPresent()
        || data.train().access() == ExampleAccess.STREAMED) {
      return AttackerData.OWN;
    }
    int workers = attacked.population().workers();
    int honest = workers - attacked.population().byzantine().size();
    boolean needsCopies = !divides(data, workers, seeds) && divides(data, honest, seeds);
    return needsCopies ? AttackerData.COPIED : AttackerData.OWN;
  }

  private static boolean divides(Experiment data, int parts, List<Long> seeds) {
    for (long seed : seeds) {
      Seed ofPartition = new Seed(seed).derive("partition");
      if (data instanceof PythonExperiment python && !python.functionDivides(parts, ofPartition)) {
        return false;
      }
      try {
        data.partition().assign(data.train(), parts, ofPartition);
      } catch (IllegalArgumentException | UserException refused) {
        // Sites, for example, have a fixed number of parts. If no number fits, the runs say why.
        return false;
      }
    }
    return true;
  }
}
