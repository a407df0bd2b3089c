package dev.garrison.aggregators;

import com.google.common.collect.MapMaker;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.UserException;
import dev.garrison.core.checks.PluginCall;
import dev.garrison.core.checks.PluginGuard;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Calls rules and pre-aggregators, through their {@link PluginGuard} if they have one. */
public final class RuleCalls {
  /** The f that each checked plugin with a {@link Requires} was built for, by identity. */
  private static final Map<Object, Integer> DECLARED_F = new MapMaker().weakKeys().makeMap();

  private RuleCalls() {}

  /** Enforces a checked plugin's {@link Requires}, now and at each step. */
  static void require(Object plugin, Cohort cohort) {
    if (PluginGuard.of(plugin).isEmpty()
        || !plugin.getClass().isAnnotationPresent(Requires.class)) {
      return;
    }
    try {
      Requirement.of(plugin.getClass()).check(cohort);
    } catch (IllegalArgumentException e) {
      throw new UserException(
              "%s, by the @Requires of %s".formatted(e.getMessage(), plugin.getClass().getName()),
              e)
          .withRemedy("take more workers or a smaller f");
    }
    DECLARED_F.put(plugin, cohort.f());
  }

  /** Calls {@link Aggregator#aggregate(Proposals, float[])}. */
  public static void aggregate(Aggregator rule, Proposals proposals, float[] out) {
    Optional<PluginGuard> guard = PluginGuard.of(rule);
    if (guard.isEmpty()) {
      rule.aggregate(proposals, out);
      return;
    }
    proposals.checkOutput(out);
    var call =
        new PluginCall(proposals.step(), proposals.rows(), out) {
          Proposals noted;

          @Override
          protected float[][] invoke(
              Object plugin, long step, float[][] rows, float[][] result, boolean real) {
            Proposals given = proposals.withCopies(step, rows);
            ((Aggregator) plugin).aggregate(given, result[0]);
            if (real) {
              noted = given;
            }
            return result;
          }

          @Override
          protected boolean probesOutput() {
            return true;
          }
        };
    guard.get().call(call);
    proposals.adoptNotes(call.noted);
    checkStep(rule, proposals);
  }

  /**
   * Has any rule write its result to a row of any space. A rule that is no {@link RowRule} gets
   * copies of a device's rows. So only such a rule is checked there, since the checks read arrays.
   */
  public static void aggregate(Aggregator rule, Proposals proposals, Row out) {
    RowSpace space = proposals.space();
    if (space.isHeap() && out.space().isHeap()) {
      aggregate(rule, proposals, out.values());
    } else if (rule instanceof Pipeline pipeline && !space.isHeap()) {
      pipeline.aggregate(proposals, out);
    } else if (rule instanceof RowRule inPlace && !space.isHeap()) {
      space.reportingCopies(rule, () -> aggregateOnDevice(inPlace, proposals, out));
    } else {
      float[] result = new float[out.dimension()];
      space.reportingCopies(rule, () -> aggregate(rule, proposals, result));
      Row.of(result).copyTo(out);
    }
  }

  /** As on the heap, a user's rule gets copies that it may change. On a device, they are free. */
  private static void aggregateOnDevice(RowRule rule, Proposals proposals, Row out) {
    if (PluginGuard.of(rule).isEmpty()) {
      rule.aggregate(proposals, out);
      return;
    }
    proposals.checkOutput(out);
    RowSpace space = proposals.space();
    Row[] copies = new Row[proposals.count()];
    for (int i = 0; i < copies.length; i++) {
      copies[i] = space.take(proposals.dimension());
      proposals.handle(i).copyTo(copies[i]);
    }
    Row result = space.take(proposals.dimension());
    try {
      Proposals given = proposals.withHandles(copies).notingTo(new StepNotes());
      rule.aggregate(given, result);
      proposals.adoptNotes(given);
      space.keepArrayWrites(result);
      result.copyTo(out);
    } finally {
      Arrays.stream(copies).forEach(space::give);
      space.give(result);
    }
  }

  /** Calls {@link Aggregator#select}. */
  public static void select(Aggregator rule, Proposals proposals, float[] scratch) {
    Optional<PluginGuard> guard = PluginGuard.of(rule);
    if (guard.isEmpty()) {
      rule.select(proposals, scratch);
      return;
    }
    guard
        .get()
        .call(
            new PluginCall(proposals.step(), proposals.rows()) {
              @Override
              protected float[][] invoke(
                  Object plugin, long step, float[][] rows, float[][] none, boolean real) {
                Proposals given = proposals.withCopies(step, rows);
                ((Aggregator) plugin).select(given, new float[scratch.length]);
                if (real) {
                  proposals.adoptNotes(given);
                }
                return none;
              }

              @Override
              protected boolean isRepeatable() {
                return false;
              }
            });
  }

  /** Calls {@link PreAggregator#apply}. */
  public static Proposals apply(PreAggregator stage, Proposals proposals) {
    Optional<PluginGuard> guard = PluginGuard.of(stage);
    if (guard.isEmpty() || (stage instanceof RowPreAggregator && !proposals.space().isHeap())) {
      return stage.apply(proposals);
    }
    var call =
        new PluginCall(proposals.step(), proposals.rows()) {
          Proposals result;

          @Override
          protected float[][] invoke(
              Object plugin, long step, float[][] rows, float[][] none, boolean real) {
            Proposals given =
                proposals.withCopies(step, rows).tracedTo(proposals, UnaryOperator.identity());
            Proposals made = ((PreAggregator) plugin).apply(given);
            if (real) {
              proposals.adoptNotes(given);
              result = made;
            }
            return made.rows();
          }
        };
    guard.get().call(call);
    checkStep(stage, proposals);
    return call.result;
  }

  /** Skips a step that the plugin should have skipped. An attack may try any rows. */
  private static void checkStep(Object plugin, Proposals proposals) {
    Integer f = DECLARED_F.get(plugin);
    Requirement requirement = Requirement.of(plugin.getClass());
    if (f == null || PluginGuard.isInTrial() || requirement.holds(proposals.count(), f)) {
      return;
    }
    int usable = (int) Arrays.stream(proposals.rows()).filter(Vectors::allFinite).count();
    int hostile = Math.max(0, f - (proposals.count() - usable));
    requirement.checkStep(usable, hostile);
  }
}
