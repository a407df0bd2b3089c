package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.gossip.LossMethod;
import dev.garrison.aggregators.gossip.Mixture;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * MOZI, or UBAR: of the ⌊ρ·degree⌋ messages nearest to the node's model, those count that are no
 * worse than it on the node's own batch; if none is, the best of them. x ← α·x + (1 − α)·their
 * mean. Immutable, any thread.
 */
@Plugin(
    name = "mozi",
    aliases = "ubar",
    summary = "near models that are as good on the node's own data",
    paper = "Guo et al. 2020, Towards Byzantine-resilient Learning in Decentralized Systems")
public final class Mozi implements LossMethod {
  /** Which candidate counts if none is as good as the node's own model. */
  public enum Fallback {
    /** The one with the minimum loss, as in the paper. */
    BEST,
    /** The nearest one. */
    NEAREST
  }

  private final double share;
  private final double own;
  private final Fallback fallback;
  private final boolean stepsTwice;
  private final float trialRate;

  /**
   * @param share ρ, the share of the neighbours that may be honest
   * @param own α
   * @param fallback this and the next two give the variants that He, Karimireddy and Jaggi 2022 ran
   * @param stepsTwice see {@link #stepsTwice}
   * @param trialRate see {@link #trialRate}
   */
  public Mozi(
      @Arg(
              name = "rho",
              value = "0.4",
              min = 0,
              max = 1,
              help = "share of the neighbours' models that is looked at, the nearest ones")
          double share,
      @Arg(
              name = "alpha",
              value = "0.5",
              min = 0,
              max = 1,
              help = "how much a node keeps of its own model")
          double own,
      @Arg(name = "fallback", value = "best", help = "which model counts if none is good enough")
          Fallback fallback,
      @Arg(
              name = "step-twice",
              value = "false",
              help = "whether a node makes its step both before and after mixing")
          boolean stepsTwice,
      @Arg(
              name = "trial-rate",
              value = "0",
              min = 0,
              max = 1,
              help =
                  "learning rate of a further step on the trial batch, which replay does not repeat")
          double trialRate) {
    this.share = share;
    this.own = own;
    this.fallback = fallback;
    this.stepsTwice = stepsTwice;
    this.trialRate = (float) trialRate;
  }

  @Override
  public int[] candidates(Neighbourhood seen) {
    int count = Math.max(1, (int) Math.floor(share * seen.count() + 1e-9));
    return Arrays.stream(Shares.nearestFirst(seen)).limit(count).toArray();
  }

  @Override
  public void mix(
      Neighbourhood seen, double ownLoss, int[] candidates, double[] losses, float[] out) {
    int[] good = IntStream.range(0, losses.length).filter(k -> losses[k] <= ownLoss).toArray();
    if (good.length == 0 && losses.length > 0) {
      int best = 0;
      for (int k = 1; fallback == Fallback.BEST && k < losses.length; k++) {
        best = losses[k] < losses[best] || Double.isNaN(losses[best]) ? k : best;
      }
      good = new int[] {best};
    }
    double[] shares = new double[seen.count()];
    for (int k : good) {
      shares[candidates[k]] = (1 - own) / good.length;
    }
    new Mixture(seen, shares).write(out);
  }

  @Override
  public boolean stepsTwice() {
    return stepsTwice;
  }

  @Override
  public float trialRate() {
    return trialRate;
  }
}
