package dev.garrison.runner.trainers.peers;

import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.checks.PluginGuard;
import dev.garrison.core.state.ForwardingStateful;
import dev.garrison.core.state.State;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Nodes send their models, and each mixes what it hears into its own. */
final class ModelExchange implements Exchange, ForwardingStateful {
  private final Network network;
  private final MixingRule rule;
  private final Optional<TiledGossip> tiled;
  private float[][] next = {};
  private Optional<float[]> mean = Optional.empty();

  ModelExchange(Network network, MixingRule rule) {
    this.network = network;
    this.rule = rule;
    this.tiled = rule.isWeightedMean() ? Optional.of(new TiledGossip(network)) : Optional.empty();
  }

  @Override
  public void descend(int node, float[] model, float[] gradient, float rate) {
    Vectors.axpy(-rate, gradient, model);
  }

  @Override
  public void exchange(long round, float[][] models, float[][] sent, Optional<Liars> liars) {
    prepare(models);
    mean = tiled.flatMap(all -> all.mix(models, sent, next));
    if (mean.isEmpty()) {
      mixHeard(round, models, sent, liars);
    }
    network.computing().forEach(node -> take(node, models));
  }

  @Override
  public Optional<float[]> mean() {
    return mean;
  }

  private void mixHeard(long round, float[][] models, float[][] sent, Optional<Liars> liars) {
    Hearing hearing = new Hearing(network, round, sent);
    IntFunction<BiConsumer<float[], float[]>> rehearsals =
        victim -> rehearsal(hearing, victim, network.neighbours(victim), models[victim]);
    Liars.Lies lies =
        liars.map(some -> some.sayToAll(round, models, rehearsals)).orElse(Liars.Lies.NONE);
    mixAll(
        network
            .computing()
            .parallel()
            .mapToObj(
                node -> hearing.at(node, network.neighbours(node), models[node], lies.to(node)))
            .toList());
  }

  @Override
  public void hear(long round, int node, int[] expected, float[][] said, float[][] models) {
    prepare(models);
    Hearing hearing = new Hearing(network, round, said);
    mix(hearing.at(node, expected, models[node], id -> said[id]), next[node]);
    take(node, models);
  }

  /** Makes room for the next models. */
  private void prepare(float[][] models) {
    if (next.length == 0) {
      next = new float[network.nodes()][];
      network.computing().forEach(node -> next[node] = new float[models[node].length]);
    }
  }

  private void take(int node, float[][] models) {
    float[] old = models[node];
    models[node] = next[node];
    next[node] = old;
  }

  @Override
  public void meet(
      long time, int one, int other, float[][] models, float[][] sent, Optional<Liars> liars) {
    prepare(models);
    hear(time, one, other, models, sent, liars);
    hear(time, other, one, models, sent, liars);
    IntStream.of(one, other).filter(network::hasModel).forEach(node -> take(node, models));
  }

  private void hear(
      long time, int node, int speaker, float[][] models, float[][] sent, Optional<Liars> liars) {
    if (!network.hasModel(node)) {
      return;
    }
    int[] only = {speaker};
    Hearing hearing = new Hearing(network, time, sent);
    BiConsumer<float[], float[]> rehearsal = rehearsal(hearing, node, only, models[node]);
    float[] lie =
        network.hasModel(speaker)
            ? null
            : liars.orElseThrow().say(time, node, speaker, models, rehearsal);
    mix(hearing.at(node, only, models[node], id -> lie), next[node]);
  }

  @Override
  public BiConsumer<float[], float[]> rehearsal(
      long step, int node, int[] speakers, float[][] models, float[][] sent) {
    return rehearsal(new Hearing(network, step, sent), node, speakers, models[node]);
  }

  /** As {@link #mix}, for an attack that tries a message. The rule remembers nothing of it. */
  private BiConsumer<float[], float[]> rehearsal(
      Hearing hearing, int node, int[] neighbours, float[] own) {
    return (lie, out) -> {
      State before = save();
      PluginGuard.trial(() -> mix(hearing.at(node, neighbours, own, id -> lie), out));
      load(before);
    };
  }

  /** A node's next model. It stays as it is if too few are heard for the rule. */
  private void mix(Neighbourhood seen, float[] out) {
    if (hearsEnough(seen)) {
      MixingCalls.mix(rule, seen, out);
    } else {
      System.arraycopy(seen.own(), 0, out, 0, out.length);
    }
  }

  /** The same for several nodes at once, into {@link #next}. */
  private void mixAll(List<Neighbourhood> all) {
    List<Neighbourhood> mixing = all.stream().filter(this::hearsEnough).toList();
    MixingCalls.mixAll(rule, mixing, mixing.stream().map(seen -> next[seen.node()]).toList());
    all.stream().filter(seen -> !hearsEnough(seen)).forEach(seen -> mix(seen, next[seen.node()]));
  }

  private boolean hearsEnough(Neighbourhood seen) {
    return rule.stands(seen.count(), seen.byzantine());
  }

  @Override
  public Object memory() {
    return rule;
  }
}
