package dev.garrison.attacks;

import static com.google.common.base.Preconditions.checkArgument;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Arg;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import java.util.OptionalInt;

/**
 * The steps at which attackers act, counted from 1 as in a run's files. Every attack takes these
 * arguments. At other steps, a worker with a local attack is honest, and colluders send the honest
 * mean. Immutable.
 *
 * @param first at least 1
 * @param last included
 * @param every at least 1
 */
public record AttackWindow(
    @Arg(name = "first", value = "1", min = 1, help = "first step that is attacked") int first,
    @Arg(name = "last", min = 1, help = "last step that may be attacked; no end when not given")
        OptionalInt last,
    @Arg(name = "every", value = "1", min = 1, help = "steps from one attack to the next")
        int every) {
  /** Every step. */
  public static final AttackWindow ALWAYS = new AttackWindow(1, OptionalInt.empty(), 1);

  /** Refuses an empty window. */
  public AttackWindow {
    checkArgument(
        last.orElse(first) >= first,
        "needs last >= first, got %s and %s",
        last.orElse(first),
        first);
  }

  /**
   * Returns the window that the host applies to an attack. An attack that declares these arguments
   * applies them itself.
   */
  public static AttackWindow of(PluginRegistry registry, PluginSpec attack) {
    return registry.shared(Attack.KIND, attack).bind(AttackWindow.class);
  }

  /** Returns whether a step, which is counted from 0, lies in the window. */
  public boolean isOpenAt(long step) {
    long number = step + 1;
    return number >= first
        && (last.isEmpty() || number <= last.getAsInt())
        && (number - first) % every == 0;
  }

  /**
   * Returns whether an attack acts at a step, which is counted from 0. That needs this window, and
   * any that the attack has of its own.
   */
  public boolean lets(Object attack, long step) {
    return isOpenAt(step)
        && switch (attack) {
          case AttackTarget targeted -> targeted.actsAt(step);
          case WaitingAttack waiting -> waiting.actsAt(step);
          default -> true;
        };
  }

  /** Has an attack forge rows of any space, or outside the window writes the honest mean there. */
  public void forge(ColludingAttack attack, AdversaryView view, Row[] forged) {
    if (isOpenAt(view.honest().step())) {
      AttackCalls.forge(attack, view, forged);
    } else {
      sendHonestMean(view.honest(), forged);
    }
  }

  /** Writes the rows of colluders who wait. The mean is computed where the honest rows lie. */
  public static void sendHonestMean(Proposals honest, Row... forged) {
    ForgedRows.writeIn(honest.space(), forged, rows -> HonestMoments.combine(honest, 1, 0, rows));
  }
}
