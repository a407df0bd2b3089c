package dev.garrison.runner.validation;

import com.google.common.collect.Lists;
import com.google.common.math.Quantiles;
import dev.garrison.core.state.State;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.notes.RunNotes;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.weights.BestModel;
import dev.garrison.sites.federation.SiteLoss;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
 *
 * <p>A new best model is compared with all earlier ones, since such comparisons are not transitive:
 * by siding with other honest sites each time, a liar could lead the run to a model that all of
 * them find worse.
 */
public final class MedianChange implements Validation {

  /** Asks the sites. */
  @FunctionalInterface
  public interface Losses {
    /** The losses that arrive, at most one from each site. */
    List<SiteLoss> of(long step, Parameters model);
  }

  private final Losses sites;
  private final int f;
  private final String voters;
  private final RunNotes notes;
  private final LossHistory history = new LossHistory();

  /** The connections on which the best model was scored. */
  private final Set<Object> measured = new HashSet<>();

  private List<SiteLoss> latest = List.of();
  private boolean warned;

  /**
   * Withstands f sites, and adds its warnings to the notes. They call those who validate by the
   * plural noun {@code voters}.
   */
  public MedianChange(Losses sites, int f, RunNotes notes, String voters) {
    this.voters = voters;
    this.sites = sites;
    this.f = f;
    this.notes = notes;
  }

  @Override
  public Result compare(long step, Parameters model, Optional<BestModel> best) {
    latest = sites.of(step, model);
    long broken = latest.stream().filter(claim -> !Double.isFinite(claim.loss())).count();
    if (broken > Math.max(f, latest.size() / 2)) {
      throw new DivergedException(
          "step %d: the validation loss is not finite at %d of %d %s: the model diverged"
              .formatted(step, broken, latest.size(), voters));
    }
    if (best.isEmpty()) {
      history.clear();
      return latest.size() - broken > f ? Result.BETTER : undecided(step, latest.size());
    }
    remeasureIfNeeded(best.get());
    List<SiteLoss> comparable =
        latest.stream().filter(claim -> measured.contains(claim.connection())).toList();
    for (int earlier = 0, models = history.size(); earlier < models; earlier++) {
      if (judge(history.changesSince(earlier, comparable)) == Result.NOT_BETTER) {
        return Result.NOT_BETTER;
      }
    }
    return judge(history.changesSince(LossHistory.BEST, comparable)) == Result.BETTER
        ? Result.BETTER
        : undecided(step, comparable.size());
  }

  private Result judge(double[] changes) {
    long improved = Arrays.stream(changes).filter(change -> change < 0).count();
    if (improved > f && Quantiles.median().compute(changes) < 0) {
      return Result.BETTER;
    }
    return changes.length - improved > f ? Result.NOT_BETTER : Result.UNDECIDED;
  }

  private void remeasureIfNeeded(BestModel best) {
    if (!measured.containsAll(connections())) {
      measured.retainAll(connections());
      // All sites are asked again, since the faster half sets the time limit for the others
      try (Parameters earlier = best.model()) {
        for (SiteLoss claim : sites.of(best.step(), earlier)) {
          if (measured.add(claim.connection())) {
            history.remeasured(claim);
          }
        }
      }
    }
  }

  private List<Object> connections() {
    return Lists.transform(latest, SiteLoss::connection);
  }

  private Result undecided(long step, int answers) {
    if (!warned) {
      warned = true;
      String line =
          "step %d: validation losses came from %d of the %s, and %d must agree, so --keep-best and --early-stopping pass over this step and any like it; have at least %d %s validate"
              .formatted(step, answers, voters, f + 1, 2 * f + 1, voters);
      LogManager.getLogger().warn(line);
      notes.warn(line);
    }
    return Result.UNDECIDED;
  }

  @Override
  public void remember(boolean isBest) {
    history.add(latest, isBest);
    if (isBest) {
      measured.clear();
      measured.addAll(connections());
    }
  }

  @Override
  public State state() {
    return history.state();
  }

  @Override
  public void restore(Checkpoint checkpoint) {
    history.restore(checkpoint);
  }

  @Override
  public String description() {
    return "the " + voters + "' validation loss, by the median of its changes,";
  }
}
