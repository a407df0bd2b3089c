package dev.garrison.runner.trainers.peers;

import dev.garrison.aggregators.gossip.CopyMethod;
import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.state.State;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** Nodes keep their neighbours' latest models, and mix with them after every local step. */
final class CopyExchange implements Exchange {
  private final Network network;
  private final Absences absences;
  private final MixingRule rule;

  /**
   * By node and by the neighbour's id; null until that neighbour has sent a finite model, and while
   * it is gone.
   */
  private final float[][][] copies;

  private final float[][] stepped;

  CopyExchange(Network network, CopyMethod method, int dimension) {
    this.network = network;
    this.absences = new Absences(network);
    this.rule = method.rule();
    this.copies = new float[network.nodes()][network.nodes()][];
    this.stepped = new float[network.nodes()][];
    network.computing().forEach(node -> stepped[node] = new float[dimension]);
  }

  @Override
  public void descend(int node, float[] model, float[] gradient, float rate) {
    System.arraycopy(model, 0, stepped[node], 0, model.length);
    Vectors.axpy(-rate, gradient, stepped[node]);
    int[] ids = known(node).toArray();
    float[][] heard = IntStream.of(ids).mapToObj(id -> copies[node][id]).toArray(float[][]::new);
    double[] weights =
        IntStream.of(ids).mapToDouble(id -> network.weights().of(node, id)).toArray();
    MixingCalls.mix(
        rule,
        new Neighbourhood(node, 0, stepped[node], ids, heard, weights, network.bounds()[node]),
        model);
  }

  private IntStream known(int node) {
    return neighbours(node).filter(id -> copies[node][id] != null);
  }

  private IntStream neighbours(int node) {
    return network.graph().neighbours().get(node).stream();
  }

  @Override
  public void hear(long round, int node, int[] expected, float[][] said, float[][] models) {
    for (int id : expected) {
      keep(node, id, said[id]);
    }
  }

  @Override
  public void exchange(long round, float[][] models, float[][] sent, Optional<Liars> liars) {
    network
        .computing()
        .forEach(
            node -> neighbours(node).forEach(id -> listen(round, node, id, models, sent, liars)));
  }

  @Override
  public void meet(
      long time, int one, int other, float[][] models, float[][] sent, Optional<Liars> liars) {
    listen(time, one, other, models, sent, liars);
    listen(time, other, one, models, sent, liars);
  }

  private void listen(
      long time, int node, int speaker, float[][] models, float[][] sent, Optional<Liars> liars) {
    if (!network.hasModel(node)) {
      return;
    }
    keep(
        node,
        speaker,
        network.hasModel(speaker)
            ? sent[speaker]
            : liars
                .orElseThrow()
                .say(
                    time,
                    node,
                    speaker,
                    models,
                    rehearsal(time, node, new int[] {speaker}, models, sent)));
  }

  @Override
  public void miss(int node, int neighbour) {
    absences.note(node, neighbour, false);
    if (absences.isGone(node, neighbour)) {
      copies[node][neighbour] = null;
    }
  }

  private void keep(int node, int speaker, float[] message) {
    if (message == null || !Vectors.allFinite(message)) {
      miss(node, speaker);
      return;
    }
    absences.note(node, speaker, true);
    if (copies[node][speaker] == null) {
      copies[node][speaker] = new float[message.length];
    }
    System.arraycopy(message, 0, copies[node][speaker], 0, message.length);
  }

  @Override
  public State save() {
    State all = absences.save();
    for (int node : network.computing().toArray()) {
      known(node).forEach(id -> all.putVector(name(node, id), copies[node][id].clone()));
    }
    return all;
  }

  @Override
  public void load(State state) {
    for (int node : network.computing().toArray()) {
      neighbours(node).forEach(id -> keep(node, id, state.vectors().get(name(node, id))));
    }
    absences.load(state);
  }

  private static String name(int node, int neighbour) {
    return "copy" + node + "-" + neighbour;
  }

  @Override
  public float[] neutral(int node, int neighbour, float[] model) {
    return Objects.requireNonNullElse(copies[node][neighbour], model);
  }
}
