package dev.garrison.runner.trainers.peers;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Table;
import dev.garrison.aggregators.Average;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.NoteSink;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Weights;
import dev.garrison.aggregators.space.Row;
import dev.garrison.attacks.AdversaryView;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.AttackCalls;
import dev.garrison.attacks.AttackWindow;
import dev.garrison.attacks.ColludingAttack;
import dev.garrison.attacks.KnownDefence;
import dev.garrison.attacks.NeighbourhoodAttack;
import dev.garrison.attacks.PeerView;
import dev.garrison.core.Stateful;
import dev.garrison.core.state.ForwardingStateful;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * What the colluding nodes tell their neighbours. Attacks that forge proposals for a server see
 * each neighbourhood as if its node were one: the honest rows are the node's own model and its
 * honest neighbours'. One thread.
 */
final class Liars implements ForwardingStateful {
  private static final int ALL = -1;

  private final Attack attack;
  private final AttackWindow window;
  private final Network network;
  private final NoteSink notes;
  private final Table<Integer, Integer, float[]> messages = HashBasedTable.create();
  private final Set<String> remarks = new LinkedHashSet<>();

  Liars(Attack attack, AttackWindow window, Network network, NoteSink notes) {
    this.attack = attack;
    this.window = window;
    this.network = network;
    this.notes = notes;
  }

  /** What colluding nodes have said at one time. */
  @FunctionalInterface
  interface Lies {
    /** Where nobody colludes. */
    Lies NONE = (victim, speaker) -> null;

    /** The message of a colluding neighbour. */
    float[] of(int victim, int speaker);

    default IntFunction<float[]> to(int victim) {
      return speaker -> of(victim, speaker);
    }
  }

  /**
   * What all colluding nodes send their neighbours; valid until they say something else. Several
   * victims may get the same array.
   *
   * @param models of all nodes; null for colluding ones
   * @param answers for each victim, works out its next model from such a message
   */
  Lies sayToAll(long round, float[][] models, IntFunction<BiConsumer<float[], float[]>> answers) {
    Map<BitSet, float[]> forged = new HashMap<>();
    Table<Integer, Integer, float[]> said = HashBasedTable.create();
    for (int victim : network.computing().toArray()) {
      int[] speakers =
          network.graph().neighbours().get(victim).stream()
              .filter(id -> !network.hasModel(id))
              .toArray();
      for (int speaker : speakers) {
        float[] lie = dependsOnRowsAlone() ? forged.get(circle(victim)) : null;
        if (lie == null) {
          lie = say(round, victim, speaker, models, answers.apply(victim));
          forged.put(circle(victim), lie);
        }
        said.put(victim, voice(speaker), lie);
        if (voice(speaker) == ALL) {
          break;
        }
      }
    }
    return (victim, speaker) -> said.get(victim, voice(speaker));
  }

  /** Whether victims with the same {@link #circle} get the same lie, as in a complete graph. */
  private boolean dependsOnRowsAlone() {
    return !(attack instanceof NeighbourhoodAttack || attack instanceof Stateful);
  }

  /** A node and its neighbours. */
  private BitSet circle(int node) {
    BitSet ids = new BitSet();
    ids.set(node);
    network.graph().neighbours().get(node).forEach(ids::set);
    return ids;
  }

  private float[] message(int victim, int speaker, int dimension) {
    return messages.row(victim).computeIfAbsent(voice(speaker), first -> new float[dimension]);
  }

  private int voice(int speaker) {
    return attack instanceof NeighbourhoodAttack own && own.variesBySpeaker() ? speaker : ALL;
  }

  /**
   * What a colluding neighbour of a node sends it.
   *
   * @param models of all nodes; null for colluding ones
   * @param answer works out the node's next model from such a message
   * @return length d; valid until the next message to the same node
   */
  float[] say(
      long round, int victim, int speaker, float[][] models, BiConsumer<float[], float[]> answer) {
    float[] message = message(victim, speaker, models[victim].length);
    if (!window.isOpenAt(round)) {
      AttackWindow.sendHonestMean(view(round, victim, models).honest(), Row.of(message));
    } else if (attack instanceof NeighbourhoodAttack own) {
      AttackCalls.forge(
          own,
          new PeerView(
              round, victim, models, network.graph(), network.weights(), network.silent(), answer),
          speaker,
          message);
    } else if (attack instanceof ColludingAttack colluding) {
      AdversaryView view = view(round, victim, models);
      view.honest().notingTo(notes);
      AttackCalls.forge(colluding, view, new float[][] {message});
      remarks.addAll(view.defence().remarks());
      if (view.defence().runs() > 0) {
        remarks.add("could not search against the nodes' rule, only against a mean");
      }
    }
    return message;
  }

  /** The limits of the attack so far. */
  List<String> remarks() {
    return List.copyOf(remarks);
  }

  @Override
  public Object memory() {
    return attack;
  }

  private AdversaryView view(long round, int victim, float[][] models) {
    int[] neighbours = network.neighbours(victim);
    int[] honest =
        IntStream.concat(IntStream.of(victim), Arrays.stream(neighbours).filter(network::hasModel))
            .sorted()
            .toArray();
    ImmutableSortedSet<Integer> lying =
        Arrays.stream(neighbours)
            .filter(id -> !network.hasModel(id))
            .boxed()
            .collect(ImmutableSortedSet.toImmutableSortedSet(Integer::compare));
    Cohort cohort = new Cohort(neighbours.length + 1, lying.size());
    return new AdversaryView(
        new Proposals(
            round,
            honest,
            Arrays.stream(honest).mapToObj(id -> models[id]).toArray(float[][]::new)),
        // One message for all of them
        ImmutableSortedSet.of(lying.first()),
        cohort,
        new KnownDefence(new Average(cohort, Weights.equal())));
  }
}
