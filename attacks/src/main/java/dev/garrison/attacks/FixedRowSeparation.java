package dev.garrison.attacks;

import dev.garrison.attacks.SeparationSearch.Found;
import java.util.function.Consumer;

/**
 * Gives an attack that computes its row without a search the choice of {@link SeparationSearch}.
 *
 * <p>Formula: the harm of a result y is (y − μ)·(x − μ), for the attack's row x and the honest mean
 * μ. Gains are measured against ‖x − μ‖², the harm of a defence that returns x.
 *
 * <p>Not thread-safe. Keeps three vectors, beside those of the search.
 */
final class FixedRowSeparation {
  /** The help for the argument {@code distinct} of such attacks. */
  static final String HELP =
      "also try the defence with proposals that differ, and send them if they harm more";

  private final SeparationSearch separations;
  private final HonestSpread spread = new HonestSpread();
  private float[] centre = {};
  private float[] result = {};

  /** With {@code distinct} false, the defence is never run. */
  FixedRowSeparation(boolean distinct) {
    separations = new SeparationSearch(distinct);
  }

  /** Takes the attack's row from {@code forged[0]}, and fills all rows with it or around it. */
  void fill(AdversaryView view, float[][] forged) {
    HonestSpread.copyFirst(forged);
    if (!separations.separates(forged) || !view.defence().allowsSearch()) {
      return;
    }
    int d = forged[0].length;
    if (centre.length != d) {
      centre = new float[d];
      result = new float[d];
    }
    System.arraycopy(forged[0], 0, centre, 0, d);
    spread.computeMean(view.honest());
    Consumer<float[]> writer = row -> System.arraycopy(centre, 0, row, 0, d);
    double equalHarm = harm(new Rehearsal(view, forged));
    double leastHarm = equalHarm - progress(centre);
    separations.forge(
        view,
        new Found(writer, equalHarm, leastHarm),
        rehearsals -> {
          writer.accept(forged[0]);
          return new Found(writer, harm(rehearsals.get()), leastHarm);
        },
        forged);
  }

  private double harm(Rehearsal rehearsal) {
    double harm = rehearsal.run(result) ? progress(result) : 0;
    return Double.isFinite(harm) ? harm : 0;
  }

  private double progress(float[] row) {
    float[] mean = spread.mean();
    double sum = 0;
    for (int c = 0; c < row.length; c++) {
      sum += ((double) row[c] - mean[c]) * ((double) centre[c] - mean[c]);
    }
    return sum;
  }
}
