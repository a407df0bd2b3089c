package dev.garrison.runner.internal.validation;

import com.google.common.math.Quantiles;
import com.google.common.primitives.Doubles;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.internal.RunNotes;
import dev.garrison.runner.state.internal.BestModel;
import dev.garrison.runner.trainers.DivergedException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;
import org.tensorflow.Result;

/**
 * Compares two models by the median, over the sites, of the change in each site's own loss.
 *
 * <p>The median of the losses themselves would not do. Sites differ by more than steps do, so a
 * liar could move it between two honest sites' levels, and put its minimum at any step.
 *
 * <p>A decision also needs more than f sites on its side, so an honest site backs it however many
 * are silent. And more than f honest sites that all agree always prevail. A loss that is not finite
 * counts as the worst.
 */
@Internal
public final class MedianChange implements Validation {
  /** Bounds the losses, so that their differences and the means of those stay finite. */
  private static final double WORST = Float.MAX_VALUE;

  /** Asks the sites. */
  @FunctionalInterface
  public interface Losses {
    /** The losses that arrive. A site keeps its key for as long as its examples stay the same. */
    Map<Object, Double> of(long step, Parameters model);
  }

  private final Losses sites;
  private final int f;
  private final RunNotes notes;
  private Map<Object, Double> ofBest = new HashMap<>();
  private Map<Object, Double> latest = Map.of();
  private boolean warned;

  /** Withstands f sites, and adds its warnings to the notes. */
  public MedianChange(Losses sites, int f, RunNotes notes) {
    this.sites = sites;
    this.f = f;
    this.notes = notes;
  }

  @Override
  public Result compare(long step, Parameters model, Optional<BestModel> best) {
    latest = sites.of(step, model);
    long broken = latest.values().stream().filter(loss -> !Double.isFinite(loss)).count();
    if (broken > Math.max(f, latest.size() / 2)) {
      throw new DivergedException(
          "step %d: the validation loss is not finite at %d of %d sites: the model diverged"
              .formatted(step, broken, latest.size()));
    }
    if (best.isEmpty()) {
      return latest.size() - broken > f ? Result.BETTER : undecided(step, latest.size());
    }
    double[] changes = changesSince(best.get());
    long improved = Arrays.stream(changes).filter(change -> change < 0).count();
    if (improved > f && Quantiles.median().compute(changes) < 0) {
      return Result.BETTER;
    }
    return changes.length - improved > f ? Result.NOT_BETTER : undecided(step, changes.length);
  }

  private double[] changesSince(BestModel best) {
    if (!ofBest.keySet().containsAll(latest.keySet())) {
      // All sites are asked again, since the faster half sets the time limit for the others
      try (Parameters earlier = best.model()) {
        ofBest.putAll(sites.of(best.step(), earlier));
      }
      ofBest.keySet().retainAll(latest.keySet());
    }
    return latest.keySet().stream()
        .filter(ofBest::containsKey)
        .mapToDouble(site -> bounded(latest.get(site)) - bounded(ofBest.get(site)))
        .toArray();
  }

  private static double bounded(double loss) {
    return Double.isFinite(loss) ? Doubles.constrainToRange(loss, -WORST, WORST) : WORST;
  }

  private Result undecided(long step, int answers) {
    if (!warned) {
      warned = true;
      String line =
          "step %d: validation losses came from %d of the sites, and %d must agree, so --keep-best and --early-stopping pass over this step and any like it; have at least %d sites validate"
              .formatted(step, answers, f + 1, 2 * f + 1);
      LogManager.getLogger().warn(line);
      notes.warn(line);
    }
    return Result.UNDECIDED;
  }

  @Override
  public void adopt() {
    ofBest = new HashMap<>(latest);
  }

  @Override
  public String description() {
    return "the sites' validation loss, by the median of its changes,";
  }

  @Override
  public Optional<String> warning() {
    return Optional.empty();
  }
}
