package dev.garrison.compare.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Ints;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.config.Participation;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.WorkerPlan;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.transport.Transport;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The runs of a seed differ in their attacks, and not in the honest workers' examples. */
@Tag("gate")
class SameShardsTest {
  private static final String TEAM =
      "--nb-workers 5 --f 1 --aggregator average-nan --lr 0.5 --max-step 30 --evaluation-delta 30"
          + " --no-control --no-progress --processes 1 --model jvm-logistic ";
  private static final String SORTED = "--dataset digits --partition sorted ";
  private static final String KINDS = " --attacks none,little,z:0,nan,silent,label-flip";

  @TempDir private Path folder;

  private String[] words(String options) {
    return (TEAM + options + " --report-dir " + folder.resolve("report")).split(" +", -1);
  }

  private Outcome run(String options) {
    Outcome outcome = Outcome.of(() -> RedTeam.run(new StopSignal(), words(options)));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private Map<String, Double> accuracies() {
    return RedTeamResult.read(folder.resolve("report")).stream()
        .collect(Collectors.toMap(RedTeamResult::attack, RedTeamResult::accuracy));
  }

  /** Returns the distinct divisions of the examples among the honest workers of a plan's runs. */
  private Set<Map<Integer, List<Integer>>> honestShards(String options, List<String> attacks) {
    Set<Map<Integer, List<Integer>>> distinct = new HashSet<>();
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      RedTeamRequest request = RedTeamRequest.parse(words(options)).orElseThrow();
      Plan plan = Plan.of(request, registry, OptionalDouble.empty());
      Set<Integer> attackers = plan.config(new TrialKey("nan", 1)).population().byzantine();
      for (String attack : attacks) {
        RunConfig config = plan.config(new TrialKey(attack, 1));
        try (TrainerParts parts =
            new TrainerParts(
                registry,
                config,
                registry.create(
                    Transport.KIND,
                    config.transport(),
                    Bindings.none().with(RunConfig.class, config)),
                new StopSignal())) {
          Map<Integer, List<Integer>> shards = new HashMap<>();
          new WorkerPlan(parts, Participation.of(config))
              .assignments()
              .byWorker()
              .forEach((id, own) -> shards.put(id, Ints.asList(own.shard())));
          shards.keySet().removeAll(attackers);
          distinct.add(shards);
        }
      }
    }
    return distinct;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--partition iid",
        "--partition sorted --attacker-data copied",
        "--partition sorted --byzantine-ids 0",
        "--partition dirichlet,alpha:0.5 --validation-share 0.2",
        "--partition holdout,of:sorted"
      })
  void theHonestWorkersHaveTheSameExamplesUnderEveryKindOfAttack(String partition) {
    List<String> attacks = List.of("none", "little", "silent", "label-flip");
    assertEquals(1, honestShards("--dataset digits " + partition + KINDS, attacks).size());
  }

  @Test
  void sourcesStayWithTheirWorkers() throws IOException {
    StringBuilder rows = new StringBuilder("shop,x,y\n");
    for (int k = 0; k < 400; k++) {
      rows.append("s%s,%s,%s\n".formatted(k % 8, k % 7, k % 7 > 3 ? "yes" : "no"));
    }
    Path table = Files.writeString(folder.resolve("shops.csv"), rows);
    String options = "--dataset csv,file:%s,label:y --source shop".formatted(table);
    assertEquals(1, honestShards(options + KINDS, List.of("none", "little", "silent")).size());
    run(options + " --attacks nan");
    String page = Files.readString(folder.resolve("report/redteam.html"));
    assertTrue(page.contains("attackers hold data of their own"), page);
  }

  @Test
  void theStandardSetHasTheSameShards() {
    List<String> attacks = List.of("none", "nan");
    assertEquals(1, honestShards(SORTED + "--attacks standard", attacks).size());
  }

  @Test
  void withCopiesAHarmlessAttackCostsNothingAndOtherShardsAreNotReused() throws IOException {
    String statement = "The attackers hold no data of their own";
    run(SORTED + "--attacker-data copied" + KINDS);
    assertTrue(Files.readString(folder.resolve("report/redteam.html")).contains(statement));
    Map<String, Double> copied = accuracies();
    assertEquals(copied.get("nan"), copied.get("silent"));
    // The mean of the honest rows changes their average only by rounding, which may tip an example
    assertEquals(copied.get("nan"), copied.get("little,z:0"), 0.01);
    assertTrue(copied.get("little,z:0") >= copied.get("none") - 0.01, copied.toString());
    assertFalse(Files.exists(folder.resolve("report/earlier-1")));

    run(SORTED + KINDS);
    Map<String, Double> own = accuracies();
    assertEquals(own.get("nan"), own.get("silent"));
    assertNotEquals(copied.get("nan"), own.get("nan"));
    assertTrue(Files.exists(folder.resolve("report/earlier-1/redteam.csv")));
  }
}
