package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.Weights;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.runner.trainers.parts.RunRules;
import java.util.Collections;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Options that must change nothing, under every rule and pre-aggregator. */
@Tag("gate")
class EquivalencesTest {

  private static final String RUN =
      "--dataset blobs,features:4,classes:3 --model jvm-logistic --batch-size 4 --nb-workers 11 --f 1 --aggregator ";

  private static final int STEPS = 4;

  /** A power of two, so that scaling by it does not round. */
  private static final float RATE = 0.25f;

  /** What some parts need; %s stands for a length, which is scaled with the proposals. */
  private static final ImmutableMap<String, String> NEEDS =
      ImmutableMap.of(
          "monna",
          " --trusted-workers 0",
          "decode",
          " --assignment cyclic,s:1",
          "vote",
          " --assignment cyclic,s:1,plain:true",
          "centered-clipping",
          ",tau:%s",
          "scc",
          ",tau:%s",
          "clipping",
          ",threshold:%s",
          "fldetector",
          ",warmup:0,window:1",
          // A penalty on the norm has another scale for deltas
          "zeno",
          ",rho:0",
          "robust-learning-rate",
          ",theta:2");

  static Stream<Arguments> defences() {
    return Stream.concat(
        Stepper.REGISTRY.list(Aggregator.KIND).stream().map(rule -> Arguments.of(rule.name(), "")),
        Stepper.REGISTRY.list(PreAggregator.KIND).stream()
            .map(step -> Arguments.of(step.name(), "average --pre-aggregators ")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("defences")
  void neutralOptionsChangeNothing(String name, String prefix) {
    String command = RUN + prefix + name + NEEDS.getOrDefault(name, "");
    String plain = command.replace("%s", "1") + " --lr " + RATE;
    float[] expected = Stepper.train(plain, STEPS);

    // A vote has signs and no length, so the server keeps its rate
    String local =
        command.replace("%s", "" + RATE)
            + " --local-steps 1 --local-learning-rate "
            + RATE
            + " --lr "
            + (name.equals("majority-vote") ? RATE : 1);
    // A delta is the difference of two rounded models with entries below 1
    assertArrayEquals(expected, Stepper.train(local, STEPS), 1e-5f, "one local step");

    if (name.equals("kardam")) {
      assertExempt(
          plain + " --participation 1.0", "does not go with kardam, which weighs and drops");
    } else {
      assertArrayEquals(
          expected, Stepper.train(plain + " --participation 1.0", STEPS), "all workers");
    }

    // The shares differ by an example, which the cap hides
    String weighted = plain + " --weights examples --weight-cap 7";
    if (prefix.isEmpty()
        ? RunRules.asks(Stepper.REGISTRY, PluginSpec.of(name), Weights.class)
        : name.equals("clipping")) {
      assertArrayEquals(expected, Stepper.train(weighted, STEPS), "equal weights");
    } else {
      assertExempt(weighted, prefix.isEmpty() ? "counts all workers alike" : "whatever they weigh");
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("defences")
  void anAsynchronousServerOfEquallyFastWorkersPrefersNobody(String name, String prefix) {
    String plain =
        (RUN + prefix + name + NEEDS.getOrDefault(name, "")).replace("%s", "1") + " --lr " + RATE;
    String buffered = plain + " --trainer asynchronous --buffer ";
    if (plain.contains("--assignment")) {
      // A batch needs all of its workers, and a buffer takes whoever comes
      assertExempt(buffered + 11, "--assignment: has no meaning with --trainer asynchronous");
      return;
    }
    assertArrayEquals(
        Stepper.train(plain, STEPS), Stepper.train(buffered + 11, STEPS), "a buffer of n");
    if (name.equals("monna")) {
      assertExempt(buffered + 10, "trusted");
      return;
    }
    try (Stepper run = new Stepper(buffered + 10).start().advance(11)) {
      assertEquals(
          Collections.nCopies(11, 10L),
          run.trainer.counts().stream().map(WorkerCounts::onTime).toList());
    }
  }

  /** The run itself says why. */
  private static void assertExempt(String command, String reason) {
    String said = assertThrows(UserException.class, () -> new Stepper(command)).getMessage();
    assertTrue(said.contains(reason), said);
  }
}
