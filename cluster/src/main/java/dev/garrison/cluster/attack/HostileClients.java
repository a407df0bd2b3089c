package dev.garrison.cluster.attack;

import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.python.PythonExperiment;
import java.util.List;

/** Keeps a Python program's {@code attack_client} from being ignored. */
public final class HostileClients {
  private static final String KEYWORD = "attack_client";

  private HostileClients() {}

  /** Returns whether a Python program computes an experiment, and has given a hostile client. */
  public static boolean isGiven(PluginSpec experiment) {
    return experiment.name().equals(PythonExperiment.NAME)
        && PythonCaller.current().ask("gives", KEYWORD) != 0;
  }

  /**
   * Refuses a command in which no attack sends the hostile client's update.
   *
   * @param attacks those that some worker runs in one of the command's runs
   * @param remedy how this command gets such an attack
   */
  public static void requireUse(PluginRegistry registry, List<PluginSpec> attacks, String remedy) {
    // An unknown attack is refused later, with the known names
    if (attacks.stream()
        .allMatch(attack ->
            registry.knows(Attack.KIND, attack.name()) && !sendsUpdate(registry, attack))) {
      throw refusal("no attack sends its update; " + remedy);
    }
  }

  /** Returns the error for a hostile client that cannot act. */
  public static UserException refusal(String causeAndRemedy) {
    return new UserException(KEYWORD + ": " + causeAndRemedy + ", or leave it out");
  }

  /** Goes by names, so that a change to these attacks does not outdate every run of a sweep. */
  private static boolean sendsUpdate(PluginRegistry registry, PluginSpec spec) {
    PluginDescription attack = registry.describe(Attack.KIND, spec.name());
    return switch (attack.name()) {
      case "hidden-client", "hidden-backdoor" -> true;
      case "silent", "garbage" -> false;
      // An attack that is a client itself takes the hostile client's place
      case "python" ->
          PythonCaller.current().ask("is-client", spec.args().getOrDefault("function", "")) == 0;
      default -> LocalAttack.class.isAssignableFrom(attack.type());
    };
  }
}
