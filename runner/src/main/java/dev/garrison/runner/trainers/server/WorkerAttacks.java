package dev.garrison.runner.trainers.server;

import dev.garrison.attacks.Attack;
import dev.garrison.attacks.Attacker;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.cluster.attack.LocalAttacks;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Stateful;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.ArrayList;
import java.util.List;

/**
 * The local attacks of one worker, as far as the server has to know them to keep its state.
 *
 * @param keptVectors how many vectors of the model's length they keep together
 */
record WorkerAttacks(List<Class<?>> types, long keptVectors) {
  static WorkerAttacks of(TrainerParts parts, WorkerSettings settings, int worker) {
    List<PluginSpec> specs = new ArrayList<>();
    parts.experiment().attackOn(worker).ifPresent(specs::add);
    if (settings.attacked().contains(worker)) {
      settings.localAttack().ifPresent(specs::add);
    }
    List<Class<?>> types = new ArrayList<>();
    long keptVectors = 0;
    for (PluginSpec spec : specs) {
      Class<?> type = parts.registry().describe(Attack.KIND, spec.name()).type();
      types.add(type);
      if (Stateful.class.isAssignableFrom(type)) {
        Attacker first = new Attacker(0, Math.max(1, settings.attacked().size()));
        LocalAttack attack =
            LocalAttacks.create(parts.registry(), spec, parts.experiment(), settings.seed(), first);
        keptVectors += ((Stateful) attack).keptVectors(1);
      }
    }
    return new WorkerAttacks(types, keptVectors);
  }

  /** Returns how many vectors of the model's length the attacks of all workers keep. */
  static long keptByAll(TrainerParts parts, WorkerSettings settings) {
    long sum = 0;
    for (int worker = 0; worker < settings.count(); worker++) {
      sum += of(parts, settings, worker).keptVectors();
    }
    return sum;
  }
}
