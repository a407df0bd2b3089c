package dev.garrison.runner.trainers.parts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.aggregators.redundancy.Distinct;
import dev.garrison.aggregators.redundancy.Mols;
import dev.garrison.runner.config.RunConfig;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ColludersTest {
  private static RunConfig config(String placement) {
    return RunConfig.builder()
        .aggregator("median")
        .workers(12)
        .attack("nan", 3)
        .trustedWorkers(List.of(5))
        .option("byzantine-placement", placement)
        .build();
  }

  @Test
  void areTheSameUnlessDrawnAnew() {
    RunConfig config = config("random");
    Colluders colluders = Colluders.of(config, new Distinct().copies(12));
    assertEquals(config.population().byzantine(), colluders.at(0));
    assertEquals(config.population().byzantine(), colluders.at(99));
  }

  @Test
  void areOthersAtEveryStepWhereDrawnAnew() {
    Colluders colluders = Colluders.of(config("anew"), new Distinct().copies(12));
    Colluders again = Colluders.of(config("anew"), new Distinct().copies(12));
    Set<Integer> seen = new HashSet<>();
    for (long step = 0; step < 100; step++) {
      ImmutableSortedSet<Integer> drawn = colluders.at(step);
      assertEquals(3, drawn.size());
      assertFalse(drawn.contains(5));
      assertEquals(drawn, again.at(step));
      seen.addAll(drawn);
    }
    assertEquals(11, seen.size());
  }

  @Test
  void aWorkerColludesWithAllItsRows() {
    Copies copies = new Mols(3).copies(12);
    Colluders colluders = Colluders.of(config("anew").sending(copies), copies);
    for (long step = 0; step < 20; step++) {
      ImmutableSortedSet<Integer> drawn = colluders.at(step);
      assertEquals(3 * 4, drawn.size());
      assertTrue(drawn.stream().allMatch(id -> drawn.contains((id + 12) % 48)));
    }
  }
}
