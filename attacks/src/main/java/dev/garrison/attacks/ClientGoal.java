package dev.garrison.attacks;

import static com.google.common.base.Preconditions.checkArgument;

import dev.garrison.aggregators.python.ClientMemory;
import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Batch;
import dev.garrison.core.StateNames;
import dev.garrison.core.Stateful;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The mean update of the colluders' own client, as the goal of a search. One call at a time. */
final class ClientGoal implements Stateful {
  /** The keyword under which a Python program gives that client. */
  static final String KEYWORD = "attack_client";

  private static final Pattern OWNER = Pattern.compile("(worker(\\d+))/");

  private final KnownModel model;
  private final long run = ClientMemory.newRun();
  private final Map<Integer, ClientMemory> memories = new HashMap<>();
  private final OwnRows own = new OwnRows();

  ClientGoal(KnownModel model) {
    this.model = model;
  }

  /** Returns whether a Python program has given such a client. */
  static boolean exists(InputEncoding data) {
    return data instanceof RemoteInputs remote && remote.gives(KEYWORD);
  }

  static void require(InputEncoding data) {
    checkArgument(exists(data), "needs the attackers' own function; give %s= in Python", KEYWORD);
  }

  void write(AdversaryView view, Consumer<Batch> poison, Row goal) {
    Row update = own.get(0, goal);
    RowArithmetic.clear(goal);
    for (int worker : view.byzantine()) {
      ((AttackersClient) model).train(worker, poison, memoryOf(worker), update);
      RowArithmetic.add(1f / view.byzantine().size(), update, goal);
    }
  }

  private ClientMemory memoryOf(int worker) {
    return memories.computeIfAbsent(worker, _ -> new ClientMemory(run, worker));
  }

  @Override
  public Map<String, float[]> state() {
    Map<String, float[]> state = new HashMap<>();
    memories.forEach(
        (worker, memory) -> state.putAll(StateNames.prefix("worker" + worker, memory.state())));
    return state;
  }

  @Override
  public void restore(Map<String, float[]> state) {
    memories.values().forEach(ClientMemory::close);
    memories.clear();
    for (String name : state.keySet()) {
      Matcher owner = OWNER.matcher(name);
      if (owner.lookingAt()) {
        memoryOf(Integer.parseInt(owner.group(2)))
            .restore(StateNames.unprefix(owner.group(1), state));
      }
    }
  }
}
