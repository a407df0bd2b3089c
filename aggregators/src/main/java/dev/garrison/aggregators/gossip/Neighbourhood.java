package dev.garrison.aggregators.gossip;

import com.google.common.base.Suppliers;
import dev.garrison.aggregators.kernels.ListedDistances;
import dev.garrison.aggregators.kernels.PairwiseDistances;
import dev.garrison.aggregators.kernels.Vectors;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * What a node hears in a round. Messages with a non-finite value are left out already, and each has
 * spent one of the Byzantine neighbours; absent ones are left out as well. Their weight is the
 * node's own. One thread at a time.
 */
public final class Neighbourhood {
  private final int node;
  private final long round;
  private final float[] own;
  private final int[] ids;
  private final float[][] messages;
  private final double[] weights;
  private final int byzantine;
  private Supplier<double[]> squared = Suppliers.memoize(this::measureAlone);
  private int firstDistance;
  private IntPredicate early = id -> false;
  private Supplier<Optional<PairwiseDistances>> shared = Optional::empty;

  /**
   * @param node id i of the node
   * @param round number of the round, from 0
   * @param own its model, length d
   * @param ids of its neighbours that were heard, increasing
   * @param messages their models, length d
   * @param weights W_ij of each; together at most 1
   * @param byzantine number b of Byzantine neighbours that may be among them
   */
  public Neighbourhood(
      int node,
      long round,
      float[] own,
      int[] ids,
      float[][] messages,
      double[] weights,
      int byzantine) {
    this.node = node;
    this.round = round;
    this.own = own;
    this.ids = ids;
    this.messages = messages;
    this.weights = weights;
    this.byzantine = Math.min(byzantine, ids.length);
  }

  /** Id of the node. */
  public int node() {
    return node;
  }

  /** Number of the round, from 0. */
  public long round() {
    return round;
  }

  /** The node's model itself: not to be written to. */
  public float[] own() {
    return own;
  }

  /** Number of messages. */
  public int count() {
    return ids.length;
  }

  /** Id of the neighbour whose message this is. */
  public int id(int k) {
    return ids[k];
  }

  /** A message itself: not to be written to. */
  public float[] message(int k) {
    return messages[k];
  }

  /** W_ij of a message. */
  public double weight(int k) {
    return weights[k];
  }

  /** Number b of Byzantine neighbours that may be among these. */
  public int byzantine() {
    return byzantine;
  }

  /** b times the greatest weight: what Byzantine neighbours can have together. */
  public double byzantineWeight() {
    double greatest = 0;
    for (double weight : weights) {
      greatest = Math.max(greatest, weight);
    }
    return byzantine * greatest;
  }

  /** Distance of a message from the node's own model. */
  public double distance(int k) {
    return Math.sqrt(squared.get()[firstDistance + Objects.checkIndex(k, messages.length)]);
  }

  /** The first of them that is asked for a {@link #distance} will measure those of all. */
  static void measureTogether(List<Neighbourhood> all) {
    Supplier<double[]> together = Suppliers.memoize(() -> measure(all));
    int first = 0;
    for (Neighbourhood one : all) {
      one.squared = together;
      one.firstDistance = first;
      first += one.count();
    }
  }

  private double[] measureAlone() {
    return Arrays.stream(messages).mapToDouble(row -> Vectors.squaredDistance(own, row)).toArray();
  }

  private static double[] measure(List<Neighbourhood> all) {
    List<float[]> owns = new ArrayList<>();
    List<float[]> heard = new ArrayList<>();
    for (Neighbourhood one : all) {
      owns.addAll(Collections.nCopies(one.count(), one.own));
      heard.addAll(Arrays.asList(one.messages));
    }
    return ListedDistances.squared(owns, heard);
  }

  /**
   * Offers distances between the messages of all nodes, which neighbourhoods share; returns this.
   */
  public Neighbourhood sharing(Supplier<Optional<PairwiseDistances>> measured) {
    shared = measured;
    return this;
  }

  /**
   * Distances between some of the messages, for {@link PairwiseDistances#reuse}. The first call may
   * compute them.
   */
  public Optional<PairwiseDistances> sharedDistances() {
    return shared.get();
  }

  /** The node's own model and then the messages, themselves: not to be written to. */
  public float[][] rows() {
    float[][] rows = new float[messages.length + 1][];
    rows[0] = own;
    System.arraycopy(messages, 0, rows, 1, messages.length);
    return rows;
  }

  /**
   * Names by id the neighbours whose messages a hostile network would deliver first; returns this.
   */
  public Neighbourhood rushing(IntPredicate neighbours) {
    early = neighbours;
    return this;
  }

  /**
   * Whether a hostile network would deliver this message first. That is for rules that simulate the
   * order of arrival. A real node cannot know it, so no defence may depend on it.
   */
  public boolean isRushed(int k) {
    return early.test(ids[k]);
  }
}
