package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Rules;
import dev.garrison.aggregators.kernels.Vectors;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class SavedLabelFlipTest extends SteeredAttackContract {
  @Override
  String spec() {
    return "saved-label-flip,period:10,evaluations:2";
  }

  @Test
  void turnsAroundInTheMiddleOfEachPeriod() {
    List<Integer> saving = goalSigns(4);
    assertTrue(saving.stream().anyMatch(sign -> sign != 0), saving.toString());
    assertEquals(saving.stream().map(sign -> -sign).toList(), goalSigns(5));
    assertEquals(saving, goalSigns(10));
  }

  @Test
  void staysWithinTheRadiusThatAnchoredBooks() {
    model.resize(4);
    Cohort cohort = new Cohort(3, 1);
    Proposals honest =
        new Proposals(99, new int[] {0, 1}, new float[][] {{1, 1, 1, 1}, {3, 3, 3, 3}});
    float[][] forged = new float[1][4];
    ColludingAttack attack = new SavedLabelFlip(model, AttackPlugins.CLASSES, 10, 20);
    attack.forge(Views.of(honest, cohort, defence(cohort)), forged);
    double distance = Math.sqrt(Vectors.squaredDistance(forged[0], new float[] {2, 2, 2, 2}));
    assertEquals(2.6 * 2, distance, 1e-5);
  }

  @Test
  void searchesTheDefenceWithoutItsMemory() {
    float[][] rows = {{1, 2}, {3, 1}, {2, 5}};
    Aggregator real = Rules.of("server-momentum median", 3, 1);
    float[] first = real.aggregate(rows);
    KnownDefence known = new KnownDefence(real, () -> Rules.of("server-momentum median", 3, 1));
    assertFalse(Arrays.equals(first, known.aggregate(rows)));
    assertArrayEquals(first, known.withoutMemory().aggregate(rows));
    assertEquals(2, known.runs());
  }
}
