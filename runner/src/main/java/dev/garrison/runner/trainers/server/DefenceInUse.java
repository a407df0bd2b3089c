package dev.garrison.runner.trainers.server;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Ledger;
import dev.garrison.core.UserException;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * The run's defence, built anew for fewer workers when an audit has left some out: these were
 * Byzantine, so each takes one from n and from f. One thread.
 */
final class DefenceInUse implements TypedStateful {
  private final Function<Cohort, Defence> build;
  private final IntSupplier leftOut;
  private final Cohort all;
  private Defence now;
  private int without;

  /**
   * @param first the defence for all workers
   * @param build builds it for fewer
   * @param leftOut how many workers are left out by now
   */
  DefenceInUse(Defence first, Function<Cohort, Defence> build, IntSupplier leftOut) {
    this.now = first;
    this.build = build;
    this.leftOut = leftOut;
    this.all = first.cohort();
  }

  /** The pre-aggregators and the rule, for the workers that are left. */
  Aggregator pipeline() {
    int gone = leftOut.getAsInt();
    if (gone != without) {
      without = gone;
      replace(build.apply(cohort(gone)));
    }
    return now.pipeline();
  }

  /** Continues with another build of the same defence, which takes over the state. */
  void replace(Defence next) {
    next.restore(now.state());
    now = next;
  }

  /** Whether the defence works without a number of workers. */
  boolean spares(int gone) {
    if (gone >= all.n()) {
      return false;
    }
    try {
      Defence fewer = build.apply(cohort(gone));
      fewer.restore(now.state());
      return fewer.minimum() <= all.n() - gone;
    } catch (UserException | IllegalArgumentException e) {
      return false;
    }
  }

  private Cohort cohort(int gone) {
    return new Cohort(all.n() - gone, Math.max(0, all.f() - gone));
  }

  @Override
  public State save() {
    return now.save();
  }

  /** After the state that says how many workers are left out. */
  @Override
  public void load(State state) {
    pipeline();
    now.load(state);
  }

  /** The pre-aggregator that keeps a record of each worker, if any. */
  Optional<Ledger> ledger() {
    return now.ledger();
  }

  @Override
  public void forget(int worker) {
    now.forget(worker);
  }
}
