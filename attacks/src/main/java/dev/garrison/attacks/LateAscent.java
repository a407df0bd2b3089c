package dev.garrison.attacks;

import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.marks.Internal;
import dev.garrison.core.state.ForwardingStateful;
import java.util.OptionalInt;

/**
 * Waits until the last steps of a run, and then raises the loss. A defence that judges each
 * worker's sum gives honest-looking workers more room with every step, and this attack spends all
 * of that room when training has little time left to recover.
 *
 * <p>Formula: the attackers send the honest mean, and run {@link Ascent} in the last steps. The
 * run's length is an argument, so that it changes none of the run's bits.
 */
@Plugin(
    name = "late-ascent",
    summary = "waits until the last steps, and then opposes the honest gradients")
public final class LateAscent implements RowAttack, WaitingAttack, ForwardingStateful {
  private final AttackWindow window;
  private final Ascent ascent;

  /** The attack. */
  public LateAscent(
      @Arg(
              name = "period",
              value = "200",
              min = 1,
              help = "steps of waiting and attacking; give the run's length, as the red team does")
          long period,
      @Arg(
              name = "steps",
              min = 1,
              help = "steps of ascent before the period ends; two fifteenths of it when not given")
          OptionalInt steps,
      @ArgGroup Steering steering) {
    // A longer wait leaves more room, which takes more steps to spend
    long length = steps.isPresent() ? steps.getAsInt() : (long) Math.ceil(period / 7.5);
    int first = Math.clamp(period - length + 1, 1, Integer.MAX_VALUE);
    this.window = new AttackWindow(first, OptionalInt.empty(), 1);
    this.ascent = new Ascent(steering);
  }

  @Internal
  @Override
  public boolean actsAt(long step) {
    return window.isOpenAt(step);
  }

  @Override
  public void forge(AdversaryView view, Row[] forged) {
    window.forge(ascent, view, forged);
  }

  @Override
  public Object memory() {
    return ascent;
  }
}
