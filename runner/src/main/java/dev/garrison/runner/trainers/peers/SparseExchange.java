package dev.garrison.runner.trainers.peers;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.core.Seed;
import dev.garrison.core.state.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Another exchange with a sparse codec. A message has only some coordinates. For the others, the
 * receiver takes values that change nothing.
 *
 * <p>With rand-k, all messages of a step have the same coordinates. With top-k, a node sends those
 * that have changed most since it last told them to that neighbour. The last value of a message is
 * the number of its step, since it may be read in another. A searching attack tries whole messages,
 * of which only the selected coordinates then arrive.
 */
final class SparseExchange implements Exchange {
  /** A float holds every smaller number of a step. */
  private static final int STEPS = 1 << 24;

  private final Exchange whole;
  private final Network network;
  private final SparseCodec codec;
  private final Seed seed;
  private final float[] selected;
  private final float[] change;
  private final float[] spare;
  private final List<float[]> filled = new ArrayList<>();

  /** By speaker and listener. */
  private final Table<Integer, Integer, Edge> edges = HashBasedTable.create();

  /** One direction of an edge. */
  private final class Edge {
    final float[] message = new float[selected.length + 1];
    final float[] told = new float[codec.sharesMask() ? 0 : change.length];

    /** The step of a message that is not in {@link #told} yet, since it may be repeated; or −1. */
    long open = -1;

    float[] say(long step, float[] vector) {
      if (step != open) {
        settle();
      }
      for (int c = 0; c < told.length; c++) {
        change[c] = vector[c] - told[c];
      }
      codec.select(SparseCodec.ofStep(seed, step % STEPS), change, vector, selected);
      System.arraycopy(selected, 0, message, 0, selected.length);
      message[selected.length] = (float) (step % STEPS);
      open = step;
      return message;
    }

    void settle() {
      if (open >= 0 && told.length > 0) {
        overlay(message, told);
      }
      open = -1;
    }
  }

  SparseExchange(Exchange whole, Network network, SparseCodec codec, Seed seed, int dimension) {
    this.whole = whole;
    this.network = network;
    this.codec = codec;
    this.seed = seed;
    this.selected = new float[codec.length(dimension)];
    this.change = new float[dimension];
    this.spare = new float[dimension];
    for (int node : network.here()) {
      network.graph().neighbours().get(node).forEach(other -> edges.put(node, other, new Edge()));
    }
  }

  @Override
  public void descend(int node, float[] model, float[] gradient, float rate) {
    whole.descend(node, model, gradient, rate);
  }

  @Override
  public int length(int dimension) {
    return selected.length + 1;
  }

  @Override
  public boolean saysTheSameToAll() {
    return false;
  }

  @Override
  public boolean tellsNews(int node, int neighbour) {
    return whole.tellsNews(node, neighbour);
  }

  @Override
  public float[] say(long step, int node, int neighbour, float[] model, float[] out) {
    return edges.get(node, neighbour).say(step, whole.say(step, node, neighbour, model, out));
  }

  @Override
  public void hear(long round, int node, int[] expected, float[][] said, float[][] models) {
    while (filled.size() < expected.length) {
      filled.add(new float[change.length]);
    }
    float[][] full = new float[said.length][];
    for (int k = 0; k < expected.length; k++) {
      int speaker = expected[k];
      if (said[speaker] != null) {
        full[speaker] = filled.get(k);
        System.arraycopy(
            whole.neutral(node, speaker, models[node]), 0, full[speaker], 0, change.length);
        overlay(said[speaker], full[speaker]);
      }
    }
    whole.hear(round, node, expected, full, models);
  }

  @Override
  public void miss(int node, int neighbour) {
    whole.miss(node, neighbour);
  }

  @Override
  public void forgetAbsent(int node, float[] model) {
    whole.forgetAbsent(node, model);
  }

  private void overlay(float[] message, float[] vector) {
    System.arraycopy(message, 0, selected, 0, selected.length);
    codec.overlay(SparseCodec.ofStep(seed, (long) message[selected.length]), selected, vector);
  }

  @Override
  public void exchange(long round, float[][] models, float[][] sent, Optional<Liars> liars) {
    talk(round, network.computing().toArray(), network::neighbours, models, sent, liars);
  }

  @Override
  public void meet(
      long time, int one, int other, float[][] models, float[][] sent, Optional<Liars> liars) {
    talk(
        time,
        IntStream.of(one, other).filter(network::hasModel).toArray(),
        node -> new int[] {one + other - node},
        models,
        sent,
        liars);
  }

  /** Everybody speaks before anybody hears. */
  private void talk(
      long step,
      int[] listeners,
      IntFunction<int[]> speakers,
      float[][] models,
      float[][] sent,
      Optional<Liars> liars) {
    float[][][] said = new float[models.length][][];
    for (int node : listeners) {
      said[node] = new float[models.length][];
      for (int speaker : speakers.apply(node)) {
        if (!network.hasModel(speaker)) {
          float[] lie =
              liars
                  .orElseThrow()
                  .say(
                      step,
                      node,
                      speaker,
                      models,
                      whole.rehearsal(step, node, speakers.apply(node), models, sent));
          said[node][speaker] = edges.get(speaker, node).say(step, lie);
        } else if (sent[speaker] != null && whole.tellsNews(speaker, node)) {
          said[node][speaker] = say(step, speaker, node, sent[speaker], spare);
        }
      }
    }
    for (int node : listeners) {
      // A slow node without news has missed nothing
      int[] expected =
          IntStream.of(speakers.apply(node))
              .filter(id -> said[node][id] != null || sent[id] == null)
              .toArray();
      hear(step, node, expected, said[node], models);
    }
  }

  @Override
  public State save() {
    State all = whole.save();
    if (!codec.sharesMask()) {
      for (Table.Cell<Integer, Integer, Edge> edge : edges.cellSet()) {
        edge.getValue().settle();
        all.putVector(name(edge), edge.getValue().told.clone());
      }
    }
    return all;
  }

  @Override
  public void load(State state) {
    Map<String, float[]> rest = state.toArrays();
    for (Table.Cell<Integer, Integer, Edge> edge : edges.cellSet()) {
      float[] saved = rest.remove(name(edge));
      // A run that had another codec has told nothing yet
      if (saved != null && saved.length == edge.getValue().told.length) {
        System.arraycopy(saved, 0, edge.getValue().told, 0, saved.length);
      }
    }
    whole.restore(rest);
  }

  private static String name(Table.Cell<Integer, Integer, Edge> edge) {
    return "told" + edge.getRowKey() + "-" + edge.getColumnKey();
  }
}
