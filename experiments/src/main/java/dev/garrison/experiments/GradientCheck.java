package dev.garrison.experiments;

import com.google.common.base.Suppliers;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Reason;
import dev.garrison.experiments.tuning.Deviation;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Compares the gradients of a fast graph with those of a reference, at a {@link Probe}. */
final class GradientCheck {
  private static final Logger LOG = LogManager.getLogger();

  /** Five times the rounding error of Winograd's convolutions. */
  private static final double TOLERANCE = 1e-4;

  /** Results of a smaller norm are mostly rounding. */
  private static final double FLOOR = 1e-2;

  /** About a hundred roundings. */
  private static final float NUDGE = 1e-5f;

  private static final int MARGIN = 3;

  private GradientCheck() {}

  /**
   * Returns why the fast graph must not be used, if there is a reason.
   *
   * <p>One rounding can flip a rectifier, and so move a right gradient by percents. A deviation
   * therefore counts only if it is well above what a nudge of the parameters does to the reference.
   *
   * @param fast opens it; this may fail too
   */
  static Optional<String> fault(
      Probe probe, Gradients reference, Supplier<Gradients> fast, Consumer<String> warnings) {
    // Without oneDNN, TensorFlow has no gradient of a grouped convolution, but still its loss
    Optional<float[][]> whole = reference(probe, reference, true);
    boolean withGradient = whole.isPresent();
    Optional<float[][]> expected = whole.or(() -> reference(probe, reference, false));
    float[][] actual;
    try (Gradients candidate = fast.get()) {
      actual = probe.results(candidate, withGradient, 0);
    } catch (RuntimeException e) {
      // If neither computes, the model is at fault, and its first step says so
      return whole.map(unused ->
          "the graph fails with oneDNN (" + Reason.of(e).lines().findFirst().orElse("") + ")");
    }
    if (!withGradient && isFinite(actual)) {
      warnings.accept(
          "oneDNN's gradients of this model are not checked, since TensorFlow gives none without it");
    }
    return expected.flatMap(
        right -> compare(right, actual, nudge -> probe.results(reference, withGradient, nudge)));
  }

  private static Optional<String> compare(
      float[][] expected, float[][] actual, Function<Float, float[][]> nudged) {
    // A unit at its kink crosses it in one of two opposite directions
    Supplier<List<float[][]>> nearby =
        Suppliers.memoize(() -> List.of(nudged.apply(NUDGE), nudged.apply(-NUDGE)));
    for (int k = 0; k < expected.length; k++) {
      double deviation = Deviation.of(expected[k], actual[k], FLOOR);
      if (deviation > TOLERANCE) {
        double noise = 0;
        for (float[][] near : nearby.get()) {
          noise = Math.max(noise, Deviation.of(expected[k], near[k], FLOOR));
        }
        if (deviation >= MARGIN * noise) {
          return Optional.of(Deviation.text(deviation));
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<float[][]> reference(
      Probe probe, Gradients reference, boolean withGradient) {
    try {
      return Optional.of(probe.results(reference, withGradient, 0)).filter(GradientCheck::isFinite);
    } catch (RuntimeException e) {
      LOG.debug("the reference cannot be computed", e);
      return Optional.empty();
    }
  }

  private static boolean isFinite(float[][] results) {
    return Arrays.stream(results).allMatch(Vectors::allFinite);
  }
}
