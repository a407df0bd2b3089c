package dev.garrison.cluster.attack;

import com.google.common.collect.ImmutableSet;
import dev.garrison.attacks.AggregateWatcher;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.AttackTarget;
import dev.garrison.attacks.Attacker;
import dev.garrison.attacks.ColludingAttack;
import dev.garrison.attacks.InputEncoding;
import dev.garrison.attacks.KnownModel;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.core.Batch;
import dev.garrison.core.Bindings;
import dev.garrison.core.DataShape;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.python.PythonExperiment;
import java.util.Collections;
import java.util.List;

/** Builds local attacks with all that they may ask for. */
public final class LocalAttacks {
  /** By name, so that a change to these attacks does not outdate every run of a sweep. */
  private static final ImmutableSet<String> READING_ROWS =
      ImmutableSet.of(
          "dev.garrison.attacks.AbsentClass",
          "dev.garrison.attacks.HiddenLabelFlip",
          "dev.garrison.attacks.SavedLabelFlip",
          "dev.garrison.attacks.HiddenBackdoor");

  private LocalAttacks() {}

  /**
   * Builds the attack of one worker.
   *
   * @throws UserException if it is not local, or does not fit the data
   */
  public static LocalAttack create(
      PluginRegistry registry,
      PluginSpec spec,
      Experiment experiment,
      Seed seed,
      Attacker attacker) {
    Bindings bindings = bindings(experiment, seed, attacker);
    if (registry.create(Attack.KIND, spec, bindings) instanceof LocalAttack attack) {
      if (registry.describe(Attack.KIND, spec.name()).name().equals("input-corruption")
          && experiment instanceof PythonExperiment python
          && !python.hasRealInputs()) {
        throw new UserException(
            "input-corruption: multiplies the inputs, and these are not real numbers; write the attack as a function on batches");
      }
      return attack;
    }
    throw new UserException(spec.name() + ": not a local attack");
  }

  /** What a local attack may ask for. */
  public static Bindings bindings(Experiment experiment, Seed seed, Attacker attacker) {
    return Bindings.none()
        .with(Seed.class, seed)
        .with(DataShape.class, experiment.train().shape())
        .with(
            InputEncoding.class,
            experiment instanceof PythonExperiment python
                ? new PythonEncoding(python)
                : new SchemaEncoding(experiment))
        .with(Attacker.class, attacker);
  }

  /** Whether a spec names an attack with an {@link AttackTarget}. */
  public static boolean isTargeted(PluginRegistry registry, PluginSpec spec) {
    return AttackTarget.class.isAssignableFrom(registry.describe(Attack.KIND, spec.name()).type());
  }

  /** Whether an attack follows the model or the updates of a single server. */
  public static boolean needsOneServer(PluginDescription attack) {
    return AggregateWatcher.class.isAssignableFrom(attack.type())
        || attack.provided().contains(KnownModel.class);
  }

  /** Whether an attack cannot be built without the training examples or its fellows. */
  public static boolean needsRun(PluginRegistry registry, PluginSpec spec) {
    return !Collections.disjoint(
        registry.describe(Attack.KIND, spec.name()).provided(),
        List.of(InputEncoding.class, Attacker.class, KnownModel.class));
  }

  /**
   * Tries an attack on an empty batch, so that a mistake shows before a run begins.
   *
   * @param attackers how many workers run it; 0 if it is only measured
   * @throws UserException if it does not fit the data, the batch size or that number
   */
  public static void check(
      PluginRegistry registry, PluginSpec spec, Experiment experiment, int attackers) {
    if (ColludingAttack.class.isAssignableFrom(
        registry.describe(Attack.KIND, spec.name()).type())) {
      Attack built =
          registry.create(
              Attack.KIND,
              spec,
              bindings(experiment, new Seed(0), new Attacker(0, 0))
                  .with(ParameterRanges.class, ParameterRanges.whole())
                  .with(KnownModel.class, new ColludersModel(experiment)));
      if (attackers > 0
          && experiment.train().access() == ExampleAccess.STREAMED
          && READING_ROWS.contains(built.getClass().getName())) {
        throw new UserException(
            spec.name()
                + ": needs training rows at the server, which reads no shard; try it on a sample that fits in memory");
      }
      return;
    }
    LocalAttack attack =
        create(registry, spec, experiment, new Seed(0), new Attacker(0, attackers));
    if (attackers > 0) {
      attack.poison(0, new Batch(experiment.train().shape(), experiment.batchSize()));
    }
  }
}
