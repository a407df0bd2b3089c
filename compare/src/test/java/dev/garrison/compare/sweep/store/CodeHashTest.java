package dev.garrison.compare.sweep.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Sets;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.attacks.Attack;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.trainers.server.ParameterServerTrainer;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.Training;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CodeHashTest {
  /** An edit to any that it does reach would repeat every run. */
  @Test
  void theEngineReachesOnlyRulesAndAttacksThatItChecksFor() {
    CodeHash code = new CodeHash();
    Set<String> engine =
        Sets.union(
            code.reached(getClass().getClassLoader(), Training.class.getName()),
            code.reached(getClass().getClassLoader(), ParameterServerTrainer.class.getName()));
    assertTrue(engine.contains("dev/garrison/cluster/WorkerSettings"));
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      assertEquals(
          List.of("decode", "kardam", "vote"),
          Stream.of(Aggregator.KIND, PreAggregator.KIND, Attack.KIND)
              .flatMap(kind -> registry.list(kind).stream())
              .filter(plugin -> engine.contains(plugin.type().getName().replace('.', '/')))
              .map(PluginDescription::name)
              .toList());
    }
  }
}
