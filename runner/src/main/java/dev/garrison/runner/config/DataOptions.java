package dev.garrison.runner.config;

import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.cluster.update.SiteTraining;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.experiments.sites.Sites;
import dev.garrison.experiments.tensors.Tensors;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.SiteTrainingOption;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Who holds a run's examples.
 *
 * @param holders the kind of experiment
 * @param attackers what attackers hold; empty if only one that trains gets a part
 * @param copying the workers that hold copies, which are honest in a run without an attack
 * @param siteData the data of each rehearsed site
 * @param siteTraining how each rehearsed site trains; empty if all do as the server says
 * @param personal whether rehearsed sites are scored with their personal models
 * @param tensorBatchSize the divisor of the private gradients of named tensors, if it is given
 */
public record DataOptions(
    Holders holders,
    Optional<AttackerData> attackers,
    ImmutableSortedSet<Integer> copying,
    List<String> siteData,
    List<SiteTraining> siteTraining,
    boolean personal,
    OptionalInt tensorBatchSize) {
  /** The kinds of experiment that trainers tell apart. */
  public enum Holders {
    /** The run deals the examples to its workers. */
    RUN,
    /** Real or rehearsed sites have the examples, and the server has the model's graph. */
    SITES,
    /** Sites have the examples and the code, and the server only named tensors. */
    TENSOR_SITES;

    static Holders of(Class<?> experiment) {
      if (Tensors.class.isAssignableFrom(experiment)) {
        return TENSOR_SITES;
      }
      return Federated.class.isAssignableFrom(experiment) ? SITES : RUN;
    }

    static Holders of(PluginSpec experiment) {
      if (experiment.isOneOf(Tensors.class)) {
        return TENSOR_SITES;
      }
      return experiment.isOneOf(Sites.class) ? SITES : RUN;
    }
  }

  static DataOptions read(OptionValues options, PluginSpec experiment, Seed seed) {
    Holders holders = Holders.of(experiment);
    WorkerRoles roles = WorkerRoles.read(options, seed);
    Optional<AttackerData> attackers = AttackerData.in(options);
    return new DataOptions(
        holders,
        attackers,
        attackers.equals(Optional.of(AttackerData.COPIED))
            ? roles.byzantine()
            : ImmutableSortedSet.of(),
        Flags.SITE_DATA.get(options),
        SiteTrainingOption.read(options, roles.workers()),
        Flags.PERSONAL.isGiven(options),
        holders == Holders.TENSOR_SITES && Flags.BATCH_SIZE.isGiven(options)
            ? OptionalInt.of(options.integer(Flags.BATCH_SIZE.name(), 1, 1))
            : OptionalInt.empty());
  }

  DataOptions heldBy(Holders others) {
    return new DataOptions(
        others, attackers, copying, siteData, siteTraining, personal, tensorBatchSize);
  }

  /** Returns whether attackers hold this. */
  public boolean attackersHave(AttackerData data) {
    return attackers.equals(Optional.of(data));
  }
}
