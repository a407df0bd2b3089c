package dev.garrison.attacks;

import dev.garrison.core.state.ForwardingStateful;

/** An attack whose {@link GoalSearch} follows a running sum, which is all that it remembers. */
abstract class SummingAttack implements RowAttack, ForwardingStateful {
  final GoalSearch search;
  final RunningSum sum = new RunningSum();

  SummingAttack(Steering steering) {
    search = new GoalSearch(steering);
  }

  @Override
  public Object memory() {
    return sum;
  }
}
