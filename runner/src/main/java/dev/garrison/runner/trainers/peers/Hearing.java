package dev.garrison.runner.trainers.peers;

import com.google.common.base.Suppliers;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.kernels.PairwiseDistances;
import dev.garrison.aggregators.kernels.Vectors;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * What the nodes hear at one time. Each message is looked at once for all who hear it. Any thread.
 */
final class Hearing {
  private final Network network;
  private final long round;
  private final float[][] sent;
  private final AtomicReferenceArray<Boolean> finite;
  private final Supplier<Optional<PairwiseDistances>> distances = Suppliers.memoize(this::measure);

  /**
   * @param round its number, from 0
   * @param sent by id; null for those that send nothing
   */
  Hearing(Network network, long round, float[][] sent) {
    this.network = network;
    this.round = round;
    this.sent = sent;
    this.finite = new AtomicReferenceArray<>(sent.length);
  }

  /**
   * What a node hears.
   *
   * @param neighbours ids of those it hears, all or one
   * @param own its model
   * @param lie what the colluding ones among them say, by id
   */
  Neighbourhood at(int node, int[] neighbours, float[] own, IntFunction<float[]> lie) {
    List<Integer> heard = new ArrayList<>();
    int spent = 0;
    // Colluding neighbours mostly send one and the same array
    IdentityHashMap<float[], Boolean> finiteLies = new IdentityHashMap<>();
    for (int other : neighbours) {
      float[] message = network.hasModel(other) ? sent[other] : lie.apply(other);
      boolean good =
          message != null
              && (network.hasModel(other)
                  ? isFinite(other)
                  : finiteLies.computeIfAbsent(message, Vectors::allFinite));
      if (good) {
        heard.add(other);
      }
      spent += message != null && !good ? 1 : 0;
    }
    int[] ids = heard.stream().mapToInt(Integer::intValue).toArray();
    // One neighbour alone is compared with nobody
    boolean all = neighbours.length == network.graph().degree(node);
    return new Neighbourhood(
            node,
            round,
            own,
            ids,
            Arrays.stream(ids)
                .mapToObj(id -> network.hasModel(id) ? sent[id] : lie.apply(id))
                .toArray(float[][]::new),
            IntStream.of(ids).mapToDouble(id -> network.weights().of(node, id)).toArray(),
            all ? Math.min(ids.length, Math.max(0, network.bounds()[node] - spent)) : 0)
        .rushing(id -> !network.isHonest(id))
        .sharing(all ? distances : Optional::empty);
  }

  private boolean isFinite(int node) {
    Boolean known = finite.get(node);
    if (known == null) {
      // Perhaps by two threads at a time, which find the same
      known = Vectors.allFinite(sent[node]);
      finite.set(node, known);
    }
    return known;
  }

  /** The distances between all messages; empty if the neighbourhoods together have fewer pairs. */
  private Optional<PairwiseDistances> measure() {
    float[][] rows = Arrays.stream(sent).filter(Objects::nonNull).toArray(float[][]::new);
    long apart =
        network.computing().mapToLong(network.graph()::degree).map(degree -> degree * degree).sum();
    if (rows.length < 2 || network.only().isPresent() || apart < (long) rows.length * rows.length) {
      return Optional.empty();
    }
    PairwiseDistances all = new PairwiseDistances();
    all.computeForGroups(
        rows, 1 + network.computing().map(network.graph()::degree).max().orElse(0));
    return Optional.of(all);
  }
}
