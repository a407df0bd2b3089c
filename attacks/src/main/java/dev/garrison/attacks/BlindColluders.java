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
 * far honest proposals spread. All send (m₁ + m₂)/2 + ½‖m₁ − m₂‖·u, for the unit goal u. Where
 * workers look ahead, m₁ and m₂ stand for the look-aheads of the two momenta.
 */
final class BlindColluders implements Stateful {
  private final KnownModel model;
  private final float[][] momenta = {{}, {}};
  private final float[][] lookAheads = {{}, {}};

  BlindColluders(KnownModel model) {
    this.model = model;
  }

  void forge(long step, List<Integer> workers, float[] goal, float[][] forged) {
    float[] row = forged[0];
    float beta = model.workerMomentum();
    boolean looksAhead = model.workersLookAhead();
    for (int k = 0; k < 2; k++) {
      momenta[k] = Vectors.sized(momenta[k], row.length);
      model.update(workers.get(k % workers.size()), 2 * step + k, row);
      Vectors.scale(beta, momenta[k], momenta[k], 0, row.length);
      Vectors.axpy(1 - beta, row, momenta[k]);
      if (looksAhead) {
        lookAheads[k] = Vectors.sized(lookAheads[k], row.length);
        Vectors.mix(beta, momenta[k], row, 0, lookAheads[k]);
      }
    }
    float[][] honest = looksAhead ? lookAheads : momenta;
    Vectors.scale(0.5f, honest[0], row, 0, row.length);
    Vectors.axpy(0.5f, honest[1], row);
    Directions.add(0.5 * Math.sqrt(Vectors.squaredDistance(honest[0], honest[1])), goal, row);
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
