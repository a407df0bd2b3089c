package dev.garrison.attacks;

import static com.google.common.base.Preconditions.checkArgument;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Sends what it computed some steps ago.
 *
 * <p>Shapes: proposals of length d, the same at every step.
 *
 * <p>Formula: at step t the proposal of step t − lag. Where the worker had no part in that step,
 * the newest one that is older; before there is any, the oldest it has, which at its first step is
 * its own current one. Non-finite values are kept and sent like others.
 *
 * <p>Changes the proposal in place. A step whose number is not above the last one's replaces what
 * was kept from there on. One call at a time. Cost: O(d), and lag + 1 vectors of length d.
 *
 * <p>Errors: IllegalArgumentException for a proposal of another length than the ones kept, and for
 * a state that is not of this attack.
 */
@Plugin(name = "stale", summary = "re-sends the worker's own gradient of some steps ago")
public final class Stale implements LocalAttack, TypedStateful {
  private static final String STEPS = "steps";
  private static final String PROPOSAL = "proposal-";

  private record Kept(long step, float[] proposal) {}

  /** The steps of the kept proposals, oldest first. */
  private record Steps(int count, long[] numbers) {
    Steps {
      checkArgument(count == numbers.length, "expected %s steps, got %s", count, numbers.length);
    }
  }

  private final int lag;

  /** Oldest first. */
  private final Deque<Kept> history = new ArrayDeque<>();

  private final Deque<float[]> spare = new ArrayDeque<>();

  /** Arrays kept at this step or before are in a state someone else holds: never written again. */
  private long handedOver = -1;

  /**
   * @param lag at least 1
   */
  public Stale(
      @Arg(name = "lag", value = "1", min = 1, help = "age of what is sent, in steps") int lag) {
    this.lag = lag;
  }

  @Override
  public boolean tamper(long step, float[] proposal) {
    while (!history.isEmpty() && history.getLast().step() >= step) {
      recycle(history.removeLast());
    }
    keep(step, proposal);
    float[] sent = oldestNeeded(step - lag).proposal();
    System.arraycopy(sent, 0, proposal, 0, proposal.length);
    return true;
  }

  @Override
  public State save() {
    State state = new State();
    for (Kept kept : history) {
      state.putVector(PROPOSAL + state.vectors().size(), kept.proposal());
      handedOver = Math.max(handedOver, kept.step());
    }
    return state.putValue(
        STEPS, new Steps(history.size(), history.stream().mapToLong(Kept::step).toArray()));
  }

  @Override
  public void load(State state) {
    long[] steps = state.value(STEPS, Steps.class).numbers();
    history.clear();
    for (int i = 0; i < steps.length; i++) {
      float[] proposal = state.vector(PROPOSAL + i);
      checkLength(proposal.length);
      history.addLast(new Kept(steps[i], proposal));
      handedOver = Math.max(handedOver, steps[i]);
    }
  }

  @Override
  public long keptVectors(int workers) {
    return lag + 1L;
  }

  private void keep(long step, float[] proposal) {
    checkLength(proposal.length);
    float[] copy = spare.isEmpty() ? new float[proposal.length] : spare.removeLast();
    System.arraycopy(proposal, 0, copy, 0, proposal.length);
    history.addLast(new Kept(step, copy));
  }

  /** The newest one of {@code due} or before, or the oldest; those before it are dropped. */
  private Kept oldestNeeded(long due) {
    Kept oldest = history.removeFirst();
    while (!history.isEmpty() && history.getFirst().step() <= due) {
      recycle(oldest);
      oldest = history.removeFirst();
    }
    history.addFirst(oldest);
    return oldest;
  }

  private void recycle(Kept kept) {
    if (kept.step() > handedOver) {
      spare.addLast(kept.proposal());
    }
  }

  private void checkLength(int length) {
    if (!history.isEmpty() && history.getFirst().proposal().length != length) {
      throw new IllegalArgumentException(
          "stale: expected proposals of length "
              + history.getFirst().proposal().length
              + ", got "
              + length);
    }
  }
}
