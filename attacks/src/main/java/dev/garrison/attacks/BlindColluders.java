package dev.garrison.attacks;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.Stateful;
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
  private final List<KeptRow> momenta = List.of(new KeptRow(), new KeptRow());
  private final OwnRows lookAheads = new OwnRows();

  BlindColluders(KnownModel model) {
    this.model = model;
  }

  void forge(long step, List<Integer> workers, Row goal, Row[] forged) {
    Row row = forged[0];
    RowSpace space = row.space();
    float beta = model.workerMomentum();
    Row[] honest = new Row[2];
    for (int k = 0; k < 2; k++) {
      Row momentum = momenta.get(k).like(row);
      model.update(workers.get(k % workers.size()), 2 * step + k, row);
      space.scale(beta, momentum, momentum);
      space.addScaled(1 - beta, row, momentum);
      honest[k] = momentum;
      if (model.workersLookAhead()) {
        honest[k] = lookAheads.get(k, row);
        mix(beta, momentum, row, honest[k]);
      }
    }
    space.scale(0.5, honest[0], row);
    space.addScaled(0.5f, honest[1], row);
    RowArithmetic.addDirection(0.5 * RowArithmetic.distances(honest[1], honest[0])[0], goal, row);
    ForgedRows.copyFirst(forged);
  }

  private static void mix(float beta, Row momentum, Row update, Row out) {
    if (out.space().isHeap()) {
      Vectors.mix(beta, momentum.values(), update.values(), 0, out.values());
    } else {
      out.space().sum(new double[] {beta, 1 - beta}, new Row[] {momentum, update}, out);
    }
  }

  @Override
  public Map<String, float[]> state() {
    return Map.of("momentum0", momenta.get(0).save(), "momentum1", momenta.get(1).save());
  }

  @Override
  public void restore(Map<String, float[]> state) {
    for (int k = 0; k < 2; k++) {
      momenta.get(k).load(state, "momentum" + k);
    }
  }
}
