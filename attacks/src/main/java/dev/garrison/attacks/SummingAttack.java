package dev.garrison.attacks;

import dev.garrison.core.Stateful;
import java.util.Map;

/** An attack whose {@link GoalSearch} follows a running sum, which is all that it remembers. */
abstract class SummingAttack implements ColludingAttack, Stateful {
  final GoalSearch search;
  final RunningSum sum = new RunningSum();

  SummingAttack(Steering steering) {
    search = new GoalSearch(steering);
  }

  @Override
  public Map<String, float[]> state() {
    return sum.state();
  }

  @Override
  public void restore(Map<String, float[]> state) {
    sum.restore(state);
  }
}
