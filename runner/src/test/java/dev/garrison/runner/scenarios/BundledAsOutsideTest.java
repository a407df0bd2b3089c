package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.collect.Streams;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.aggregators.gossip.PeerAlgorithm;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.ColludingAttack;
import dev.garrison.attacks.NeighbourhoodAttack;
import dev.garrison.core.PluginKind;
import dev.garrison.core.checks.PluginChecks;
import dev.garrison.testing.Nightly;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the bundled plugins as if they were a user's. Hundreds of small runs take over 10 s. */
@Tag("long")
class BundledAsOutsideTest {
  private static final String ATTACK = " --nb-real-byz-workers 2 --attack ";

  /** Options without which a plugin is refused. */
  private static final Map<String, String> NEEDS =
      Map.of(
          "monna",
          " --trusted-workers 0",
          "clipping",
          ",threshold:1",
          "decode",
          " --assignment cyclic",
          "robust-learning-rate",
          ",theta:3",
          "hidden-backdoor",
          ",columns:(0=5),target:1",
          "vote",
          " --assignment groups,size:3");

  static Stream<String> runs() {
    return Streams.concat(
        specs(Aggregator.KIND, Aggregator.class)
            .map(rule -> "--aggregator " + rule + ATTACK + "optimal-empire"),
        specs(PreAggregator.KIND, PreAggregator.class)
            .map(stage ->
                "--aggregator median --pre-aggregators " + stage + ATTACK + "optimal-empire"),
        specs(Attack.KIND, ColludingAttack.class)
            .map(attack -> "--aggregator multi-krum" + ATTACK + attack),
        specs(Attack.KIND, NeighbourhoodAttack.class)
            .map(attack ->
                "--trainer peer-to-peer,graph:complete,algorithm:robust" + ATTACK + attack),
        specs(PeerAlgorithm.KIND, MixingRule.class)
            .map(rule ->
                "--trainer peer-to-peer,graph:complete,algorithm:" + rule + ATTACK + "little"));
  }

  private static Stream<String> specs(PluginKind<?> kind, Class<?> type) {
    return Stepper.REGISTRY.list(kind).stream()
        .filter(plugin -> type.isAssignableFrom(plugin.type()))
        .map(plugin ->
            plugin.name()
                + (type == MixingRule.class ? "" : NEEDS.getOrDefault(plugin.name(), "")));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void thereIsNoAlarmAndNoBitChanges(String options) {
    for (int seed = 1; seed <= Nightly.tries(1); seed++) {
      String command =
          "--dataset blobs,features:6,classes:3 --model jvm-logistic --nb-workers 15 --f 2 --lr 0.1 --seed %d %s"
              .formatted(seed, options);
      List<String> warnings = new ArrayList<>();
      try (PluginChecks checks = new PluginChecks(type -> true, warnings::add);
          Stepper checked = new Stepper(command, checks.attachTo(Stepper.REGISTRY))) {
        assertArrayEquals(Stepper.train(command, 13), checked.start().advance(13).model(), command);
        assertFalse(checks.classes().isEmpty());
        assertEquals(List.of(), warnings, command);
      }
    }
  }
}
