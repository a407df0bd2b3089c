package dev.garrison.attacks.gossip;

import dev.garrison.attacks.NeighbourhoodAttack;
import dev.garrison.attacks.PeerView;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import java.util.SplittableRandom;

/**
 * Sends a node the model of one of its honest neighbours, which then counts too much. The neighbour
 * is drawn anew in each round, as in the published runs. One call at a time.
 */
@Plugin(
    name = "duplicate",
    summary = "without a server: the model of one honest neighbour, as if it were one's own",
    paper = "Wu, Chen, Ling 2023, IOS, IEEE Transactions on Signal Processing")
public final class Duplicate implements NeighbourhoodAttack {
  private final Seed seed;

  /**
   * @param seed chooses the neighbour
   */
  public Duplicate(Seed seed) {
    this.seed = seed;
  }

  @Override
  public void forge(PeerView view, float[] message) {
    float[][] honest = view.honestNeighboursModels();
    SplittableRandom random = seed.derive("duplicate", view.round(), view.victim()).random();
    float[] copied = honest[random.nextInt(honest.length)];
    System.arraycopy(copied, 0, message, 0, message.length);
  }
}
