package dev.garrison.attacks;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Stateful;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Pursues a goal without seeing an honest proposal or trying the defence.
 *
 * <p>Formula: the attackers keep two honest momenta m₁ and m₂ on their own examples, which show how
 * far honest proposals spread. All send (m₁ + m₂)/2 + ½‖m₁ − m₂‖·u, for the unit goal u.
 */
final class BlindColluders implements Stateful {
  private final KnownModel model;
  private final Directions directions = new Directions();
  private final float[][] momenta = {{}, {}};

  BlindColluders(KnownModel model) {
    this.model = model;
  }

  void forge(long step, List<Integer> workers, float[] goal, float[][] forged) {
    float[] row = forged[0];
    float beta = model.workerMomentum();
    for (int k = 0; k < 2; k++) {
      if (momenta[k].length != row.length) {
        momenta[k] = new float[row.length];
      }
      model.update(workers.get(k % workers.size()), 2 * step + k, row);
      Vectors.scale(beta, momenta[k], momenta[k], 0, row.length);
      Vectors.axpy(1 - beta, row, momenta[k]);
    }
    Vectors.scale(0.5f, momenta[0], row, 0, row.length);
    Vectors.axpy(0.5f, momenta[1], row);
    directions.add(0.5 * Math.sqrt(Vectors.squaredDistance(momenta[0], momenta[1])), goal, row);
    HonestSpread.copyFirst(forged);
  }

  @Override
  public Map<String, float[]> state() {
    return Map.of("momentum0", momenta[0].clone(), "momentum1", momenta[1].clone());
  }

  @Override
  public void restore(Map<String, float[]> state) {
    Arrays.setAll(momenta, k -> state.getOrDefault("momentum" + k, new float[0]).clone());
  }
}
