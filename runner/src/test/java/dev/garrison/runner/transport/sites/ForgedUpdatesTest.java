package dev.garrison.runner.transport.sites;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Abilities;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForgedUpdatesTest {
  private static void check(String options) {
    String line =
        "--experiment tensors --sites fed --aggregator median --nb-workers 4 --lr 1 " + options;
    RunConfig config =
        ((Request.Run) Request.read(warning -> {}, line.split(" ", -1)).action()).config();
    try (PluginRegistry registry = Abilities.pluginsAtHand(config.options())) {
      ForgedUpdates.check(registry, config);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--step-timeout 9 --nb-real-byz-workers 1 --attack drift, cannot make sites attack",
    "--step-timeout 9 --forge-updates, nobody attacks",
    "--step-timeout 9 --forge-updates --nb-real-byz-workers 1 --attack noise, runs inside a site",
    "--trainer asynchronous --buffer 3 --forge-updates --nb-real-byz-workers 1 --attack drift, all updates"
  })
  void refusesAnAttackThatTheServerWouldNotCarryOut(String options, String cause) {
    String said = assertThrows(UserException.class, () -> check(options)).getMessage();
    assertTrue(said.contains(cause), said);
  }
}
