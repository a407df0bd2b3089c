package dev.garrison.attacks;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Stateful;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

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
public final class Stale implements LocalAttack, Stateful {
  private static final String STEPS = "steps";
  private static final String PROPOSAL = "proposal-";

  /** A step's number is saved as two floats, both exact: quotient and remainder by this. */
  private static final long RADIX = 1L << 24;

  private record Kept(long step, float[] proposal) {}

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
  public Map<String, float[]> state() {
    ImmutableMap.Builder<String, float[]> state = ImmutableMap.builder();
    float[] steps = new float[1 + 2 * history.size()];
    steps[0] = history.size();
    int i = 0;
    for (Kept kept : history) {
      steps[1 + 2 * i] = (float) (kept.step() / RADIX);
      steps[2 + 2 * i] = (float) (kept.step() % RADIX);
      state.put(PROPOSAL + i, kept.proposal());
      handedOver = Math.max(handedOver, kept.step());
      i++;
    }
    return state.put(STEPS, steps).buildOrThrow();
  }

  @Override
  public void restore(Map<String, float[]> state) {
    float[] steps = array(state, STEPS);
    checkArgument(
        steps.length > 0 && steps.length == 1 + 2 * (int) steps[0],
        "stale: state \"steps\": expected its count and two values each, got length %s",
        steps.length);
    history.clear();
    for (int i = 0; i < (int) steps[0]; i++) {
      long step = (long) steps[1 + 2 * i] * RADIX + (long) steps[2 + 2 * i];
      float[] proposal = array(state, PROPOSAL + i);
      checkLength(proposal.length);
      history.addLast(new Kept(step, proposal));
      handedOver = Math.max(handedOver, step);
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

  private static float[] array(Map<String, float[]> state, String name) {
    float[] array = state.get(name);
    checkArgument(array != null, "stale: state has no \"%s\"", name);
    return array;
  }
}
