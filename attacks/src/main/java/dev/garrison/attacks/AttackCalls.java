package dev.garrison.attacks;

import com.google.common.collect.ObjectArrays;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.UserException;
import dev.garrison.core.checks.PluginCall;
import dev.garrison.core.checks.PluginGuard;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Objects;
import java.util.stream.IntStream;

/** Calls attacks that forge rows, through their {@link PluginGuard} if they have one. */
public final class AttackCalls {
  private AttackCalls() {}

  /** Calls {@link ColludingAttack#forge}. */
  public static void forge(ColludingAttack attack, AdversaryView view, float[][] forged) {
    PluginGuard.of(attack)
        .ifPresentOrElse(
            guard -> guard.call(new ColludingCall(view, forged)), () -> attack.forge(view, forged));
  }

  /**
   * Has any attack write rows of any space. An attack that is no {@link RowAttack} gets copies of a
   * device's rows. So only such an attack is checked there, since the checks read arrays.
   */
  public static void forge(ColludingAttack attack, AdversaryView view, Row[] forged) {
    RowSpace space = view.honest().space();
    space.reportingCopies(
        attack,
        () -> {
          if (attack instanceof RowAttack inPlace && !space.isHeap()) {
            ForgedRows.writeIn(space, forged, rows -> inPlace.forge(view, rows));
          } else {
            ForgedRows.writeIn(
                RowSpace.heap(), forged, rows -> forge(attack, view, Row.valuesOf(rows)));
          }
        });
  }

  /** Calls {@link NeighbourhoodAttack#forge(PeerView, int, float[])}. */
  public static void forge(
      NeighbourhoodAttack attack, PeerView view, int speaker, float[] message) {
    PluginGuard.of(attack)
        .ifPresentOrElse(
            guard -> guard.call(new NeighbourhoodCall(view, speaker, message)),
            () -> attack.forge(view, speaker, message));
  }

  /** Calls {@link AggregateWatcher#applied}. A user's attack may keep the array that it gets. */
  public static void applied(AggregateWatcher watcher, float[] aggregate) {
    watcher.applied(PluginGuard.of(watcher).isPresent() ? aggregate.clone() : aggregate);
  }

  /** The same for a row of any space. */
  public static void applied(AggregateWatcher watcher, Row aggregate) {
    aggregate.space().reportingCopies(watcher, () -> watcher.applied(aggregate));
  }

  private static final class ColludingCall extends PluginCall {
    private final AdversaryView view;
    private final long runsBefore;

    ColludingCall(AdversaryView view, float[][] forged) {
      super(view.honest().step(), inputs(view), forged);
      this.view = view;
      runsBefore = view.defence().runs();
    }

    /**
     * Returns the honest rows, and then the computed ones if these are others. A device's rows are
     * left out, since they are copied only if the attack asks for them.
     */
    private static float[][] inputs(AdversaryView view) {
      if (!view.honest().space().isHeap()) {
        return new float[0][];
      }
      float[][] honest = view.honest().rows();
      return view.computed().count() == honest.length
          ? honest
          : ObjectArrays.concat(honest, view.computed().rows(), float[].class);
    }

    @Override
    protected float[][] invoke(
        Object plugin, long step, float[][] rows, float[][] out, boolean real) {
      Proposals honest = copy(view.honest(), step, rows, 0);
      Proposals computed = copy(view.computed(), step, rows, rows.length - view.computed().count());
      if (real) {
        honest.notingTo(view.honest().noteSink());
        computed.notingTo(view.computed().noteSink());
      }
      float[][] forged = out.clone();
      // The guard has filled the output with one value
      float fill = out.length > 0 && out[0].length > 0 ? out[0][0] : Float.NaN;
      ((ColludingAttack) plugin)
          .forge(
              new AdversaryView(honest, view.byzantine(), view.cohort(), view.defence(), computed),
              forged);
      // The attack may have replaced a row instead of writing to it.
      for (int i = 0; i < out.length; i++) {
        if (forged[i] == null || forged[i].length != out[i].length) {
          throw new UserException(
              "%s: replaced forged[%d] by something other than a row of %d values; write to the given row"
                  .formatted(plugin.getClass().getName(), i, out[i].length));
        }
        if (forged[i] != out[i]) {
          forged[i] = forged[i].clone();
        }
      }
      for (int i = 0; i < out.length; i++) {
        if (fill != 0 && zeroGaps(forged[i], fill) && real) {
          PluginGuard.of(plugin)
              .ifPresent(guard ->
                  guard.warn(
                      "writes only a part of a forged row, so the rest is zero; write every element"));
        }
      }
      return forged;
    }

    private Proposals copy(Proposals original, long step, float[][] rows, int from) {
      return view.honest().space().isHeap()
          ? original.withCopies(step, Arrays.copyOfRange(rows, from, from + original.count()))
          : original.copyingOnDemand(step);
    }

    /**
     * Sets the unwritten elements of a partly written row to zero, and returns whether it had any.
     */
    private static boolean zeroGaps(float[] row, float fill) {
      int[] gaps = IntStream.range(0, row.length).filter(j -> row[j] == fill).toArray();
      if (gaps.length == row.length) {
        return false;
      }
      for (int gap : gaps) {
        row[gap] = 0;
      }
      return gaps.length > 0;
    }

    @Override
    protected boolean searched() {
      return view.defence().runs() > runsBefore;
    }
  }

  private static final class NeighbourhoodCall extends PluginCall {
    private final PeerView view;
    private final int speaker;
    private boolean searched;

    NeighbourhoodCall(PeerView view, int speaker, float[] message) {
      super(
          view.round(),
          Arrays.stream(view.models()).filter(Objects::nonNull).toArray(float[][]::new),
          message);
      this.view = view;
      this.speaker = speaker;
    }

    @Override
    protected float[][] invoke(
        Object plugin, long step, float[][] rows, float[][] out, boolean real) {
      Iterator<float[]> copies = Arrays.asList(rows).iterator();
      float[][] models =
          Arrays.stream(view.models())
              .map(model -> model == null ? null : copies.next())
              .toArray(float[][]::new);
      ((NeighbourhoodAttack) plugin)
          .forge(
              new PeerView(
                  step,
                  view.victim(),
                  models,
                  view.graph(),
                  view.weights(),
                  view.byzantine(),
                  this::answer),
              speaker,
              out[0]);
      return out;
    }

    private void answer(float[] message, float[] next) {
      searched = true;
      view.answer().accept(message, next);
    }

    @Override
    protected boolean searched() {
      return searched;
    }
  }
}
