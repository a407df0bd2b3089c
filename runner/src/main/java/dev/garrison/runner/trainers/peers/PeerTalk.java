package dev.garrison.runner.trainers.peers;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.Indices;
import dev.garrison.cluster.Neighbours;
import dev.garrison.core.Seed;
import dev.garrison.runner.trainers.local.LocalTraining;

/**
 * What a node says to its neighbours in other processes: what the algorithm has it say, nothing, or
 * garbage if it is attacked. One thread.
 */
final class PeerTalk {
  private static final int GARBAGE = 1000;

  private final Neighbours neighbours;
  private final Exchange exchange;
  private final int node;
  private final int[] ids;
  private final Seed seed;
  private final long[] malformed;
  private float[] message = {};

  /**
   * @param ids of the neighbours
   * @param seed of garbage
   */
  PeerTalk(Neighbours neighbours, Exchange exchange, int node, Indices ids, Seed seed) {
    this.neighbours = neighbours;
    this.exchange = exchange;
    this.node = node;
    this.ids = ids.toArray();
    this.seed = seed;
    this.malformed = new long[this.ids.length];
  }

  Neighbours neighbours() {
    return neighbours;
  }

  int[] ids() {
    return ids.clone();
  }

  /**
   * Sends some neighbours what the node has to say.
   *
   * @param step number of the message
   * @param asks whether they shall answer
   * @param done what the node did before
   * @return false if a line could not take the message
   */
  boolean say(long step, boolean asks, LocalTraining.Done done, float[] model, int... to) {
    if (done.malformed()) {
      byte[] bytes = new byte[GARBAGE];
      seed.derive("garbage", step).random().nextBytes(bytes);
      neighbours.sayGarbage(bytes, to);
      return true;
    } else if (!done.sends()) {
      return true;
    } else if (exchange.saysTheSameToAll()) {
      return neighbours.say(step, asks, model, to) == to.length;
    }
    message = message.length == model.length ? message : new float[model.length];
    int sent = 0;
    for (int id : to) {
      sent += neighbours.say(step, asks, exchange.say(step, node, id, model, message), id);
    }
    return sent == to.length;
  }

  /** Neighbours that have broken the protocol since the last call. */
  ImmutableList<Integer> malformed() {
    ImmutableList.Builder<Integer> some = ImmutableList.builder();
    for (int k = 0; k < ids.length; k++) {
      long now = neighbours.malformed(ids[k]);
      if (now > malformed[k]) {
        some.add(ids[k]);
      }
      malformed[k] = now;
    }
    return some.build();
  }
}
