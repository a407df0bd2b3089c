package dev.garrison.attacks.python;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.attacks.AttackWindow;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.core.state.State;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** Behind a {@code garrison.Attack} in which each attacker changes its own row. */
final class ServedLocalAttack extends Served {
  private static final String STEPS = "steps";

  private static final LocalAttack HONEST = new LocalAttack() {};

  private final AttackWindow window;
  private final List<LocalAttack> attackers;
  private final long[] steps;

  ServedLocalAttack(AttackWindow window, List<LocalAttack> attackers) {
    this.window = window;
    this.attackers = attackers;
    steps = new long[attackers.size()];
  }

  /**
   * Reads a step, which is negative for the attacker's next one, the number of statistics, and one
   * row with those statistics at its end. Answers whether it is sent, the delay in nanoseconds, and
   * the changed row.
   */
  @Override
  synchronized void call(PythonConnection python) throws IOException {
    long asked = python.readLong();
    int count = python.readInt();
    Proposals own = received.read(python, 0, 0);
    int d = own.dimension() - count;
    float[] row = count == 0 ? own.row(0) : Arrays.copyOf(own.row(0), d);
    float[] statistics = Arrays.copyOfRange(own.row(0), d, d + count);
    long number = asked < 0 ? steps[own.worker(0)] : asked;
    LocalAttack attack = window.isOpenAt(number) ? attackers.get(own.worker(0)) : HONEST;
    boolean sent = attack.tamper(number, row);
    attack.distort(number, statistics);
    long delay = attack.delay(number).toNanos();
    steps[own.worker(0)] = number + 1;
    python.writeText(PythonConnection.OK);
    python.writeInts(sent ? 1 : 0);
    python.writeLong(delay);
    python.writeRows(row, statistics);
  }

  @Override
  State state() {
    State all = State.ofEach("part", attackers);
    for (int k = 0; k < steps.length; k++) {
      all.putValue(STEPS + k, steps[k]);
    }
    return all;
  }

  @Override
  void restore(State state) {
    state.loadIntoEach("part", attackers);
    Arrays.setAll(steps, k -> state.value(STEPS + k, Long.class));
  }
}
