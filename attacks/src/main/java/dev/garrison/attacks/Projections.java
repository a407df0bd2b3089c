package dev.garrison.attacks;

import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.ReferenceProducts;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.aggregators.space.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * The numbers of {@link ReferenceProducts} for rows of any space, from one pass. One call at a
 * time.
 */
final class Projections {
  private static final IntFunction<Formula> ABOUT_ZERO =
      RowArithmetic.byCount(n -> formula(n, false));
  private static final IntFunction<Formula> ABOUT_CENTRE =
      RowArithmetic.byCount(n -> formula(n, true));

  private final ReferenceProducts onHeap = new ReferenceProducts();

  /** The square and the product of each row, and then the reference's square. */
  private double[] sums = {};

  /** Takes n rows, the reference, and perhaps a centre. */
  private static Formula formula(int n, boolean hasCentre) {
    Term reference = Term.row(n).wide();
    List<Term> sums = new ArrayList<>();
    for (Term row : Term.rows(n)) {
      Term offset = hasCentre ? row.wide().minus(Term.row(n + 1)) : row.wide();
      sums.add(offset.squared());
      sums.add(offset.times(reference));
    }
    sums.add(reference.squared());
    return Formula.of(sums);
  }

  /** Reads the rows, less the centre if there is one. */
  void compute(Row[] rows, Row reference, Optional<Row> centre) {
    RowSpace space = reference.space();
    if (space.isHeap()) {
      compute(rows, reference, centre, body -> ColumnBlocks.forEach(reference.dimension(), body));
      return;
    }
    List<Row> all = new ArrayList<>(List.of(rows));
    all.add(reference);
    centre.ifPresent(all::add);
    Formula formula = (centre.isPresent() ? ABOUT_CENTRE : ABOUT_ZERO).apply(rows.length);
    sums = space.totals(formula, new double[0], all.toArray(Row[]::new));
  }

  /** The same on the heap, within a reading of the rows that the caller makes. */
  void compute(
      Row[] rows, Row reference, Optional<Row> centre, Consumer<ColumnBlocks.Body> reading) {
    onHeap.compute(
        Row.valuesOf(rows), reference.values(), centre.map(Row::values).orElse(null), reading);
    sums = new double[2 * rows.length + 1];
    for (int i = 0; i < rows.length; i++) {
      sums[2 * i] = onHeap.squared(i);
      sums[2 * i + 1] = onHeap.product(i);
    }
    sums[sums.length - 1] = onHeap.squaredReference();
  }

  /** ‖x_i‖²; NaN or infinite if the row is not finite. */
  double squared(int i) {
    return sums[2 * i];
  }

  /** x_i·r, of a finite row. */
  double product(int i) {
    return sums[2 * i + 1];
  }

  /** ‖r‖²; NaN or infinite if the reference is not finite. */
  double squaredReference() {
    return sums[sums.length - 1];
  }
}
