package dev.garrison.attacks;

import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
import dev.garrison.attacks.SeparationSearch.Found;
import java.util.Optional;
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
  private final OwnRows own = new OwnRows();

  /** With {@code distinct} false, the defence is never run. */
  FixedRowSeparation(boolean distinct) {
    separations = new SeparationSearch(distinct);
  }

  /** Takes the attack's row from {@code forged[0]}, and fills all rows with it or around it. */
  void fill(AdversaryView view, Row[] forged) {
    ForgedRows.copyFirst(forged);
    if (!separations.separates(forged) || !view.defence().allowsSearch()) {
      return;
    }
    Row centre = own.get(0, forged[0]);
    forged[0].copyTo(centre);
    spread.computeMean(view.honest());
    Consumer<Row> writer = centre::copyTo;
    double equalHarm = harm(new Rehearsal(view, forged), centre);
    double leastHarm = equalHarm - progress(centre, centre);
    separations.forge(
        view,
        new Found(writer, equalHarm, leastHarm),
        rehearsals -> {
          writer.accept(forged[0]);
          return new Found(writer, harm(rehearsals.get(), centre), leastHarm);
        },
        forged);
  }

  private double harm(Rehearsal rehearsal, Row centre) {
    Row result = own.get(1, centre);
    double harm = rehearsal.run(result) ? progress(result, centre) : 0;
    return Double.isFinite(harm) ? harm : 0;
  }

  private double progress(Row row, Row centre) {
    return row.space().products(new Row[] {row, centre}, Optional.of(spread.meanRow()))[0][1];
  }
}
