package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.ReferenceProducts;
import java.util.function.Consumer;

/**
 * Where the honest rows lie along a line {@code base + t·direction}: enough to know every distance
 * from a point on it without reading the rows again.
 *
 * <p>Formula: with u_i = x_i − base, ‖base + t·direction − x_i‖² = ‖u_i‖² − 2t·(u_i·direction) +
 * t²·‖direction‖². All in double.
 *
 * <p>Parallel over blocks of columns, the same bits for every number of threads; one call at a
 * time. Cost: O(hd), one reading of the honest rows.
 */
final class HonestProjections {
  private final ReferenceProducts products = new ReferenceProducts();

  /** Reads the rows. */
  void compute(Proposals honest, float[] base, float[] direction) {
    products.compute(honest.rows(), direction, base);
  }

  /**
   * The same within the caller's reading of the rows, as {@link ReferenceProducts} describes it.
   */
  void compute(
      Proposals honest, float[] base, float[] direction, Consumer<ColumnBlocks.Body> reading) {
    products.compute(honest.rows(), direction, base, reading);
  }

  /** ‖x_i − base‖². */
  double squared(int i) {
    return products.squared(i);
  }

  /** (x_i − base)·direction. */
  double dot(int i) {
    return products.product(i);
  }

  /** ‖direction‖². */
  double length() {
    return products.squaredReference();
  }

  /** ‖base + t·direction − x_i‖². */
  double squaredDistance(int i, double t) {
    return Math.max(0, squared(i) - 2 * t * dot(i) + t * t * length());
  }

  /**
   * The largest t ≥ 0 with {@code length·t² − 2·dot·t ≤ room}; 0 when length is 0 or there is no
   * such finite number, as with non-finite rows.
   */
  static double largest(double length, double dot, double room) {
    double inside = Math.max(0, room);
    double root = Math.sqrt(dot * dot + length * inside);
    // Of the two forms of the same root the one that does not cancel
    double t = dot < 0 ? inside / (root - dot) : (root + dot) / length;
    return length > 0 && Double.isFinite(t) ? t : 0;
  }
}
