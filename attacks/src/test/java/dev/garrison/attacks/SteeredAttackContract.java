package dev.garrison.attacks;

import com.google.common.primitives.Floats;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Average;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Weights;
import java.util.List;

/** The contract for attacks that search for a goal. */
abstract class SteeredAttackContract extends ColludingAttackContract {
  @Override
  final Aggregator defence(Cohort cohort) {
    return new Average(cohort, Weights.equal());
  }

  /**
   * The signs of a new attack's goal at a step, among four parameters and with an honest mean of 2.
   */
  final List<Integer> goalSigns(long step) {
    model.resize(4);
    Cohort cohort = new Cohort(3, 1);
    Proposals honest =
        new Proposals(step, new int[] {0, 1}, new float[][] {{1, 1, 1, 1}, {3, 3, 3, 3}});
    float[][] forged = new float[1][4];
    attack().forge(Views.of(honest, cohort, defence(cohort)), forged);
    return Floats.asList(forged[0]).stream().map(value -> Float.compare(value, 2)).toList();
  }
}
