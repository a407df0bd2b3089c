package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Rules;
import org.junit.jupiter.api.Test;

class RewindTest extends ColludingAttackContract {
  @Override
  String spec() {
    return "rewind";
  }

  @Test
  void opposesTheSumOfAllUpdatesAlsoAfterAResume() {
    Rewind first = new Rewind(new Steering(20, false));
    first.applied(new float[] {3, -3});
    Rewind resumed = new Rewind(new Steering(20, false));
    resumed.restore(first.state());
    resumed.applied(new float[] {-1, 1});
    float[][] honest = {{1, 1}, {5, 5}};
    float[][] forged = new float[1][2];
    Aggregator median = Rules.of("median", 3, 1);

    resumed.forge(Views.of(Proposals.of(honest), new Cohort(3, 1), median), forged);

    assertArrayEquals(
        new float[] {1, 5}, median.aggregate(new float[][] {honest[0], honest[1], forged[0]}));
  }
}
