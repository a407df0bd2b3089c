package dev.garrison.runner.trainers.peers;

import com.google.common.primitives.Ints;
import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.core.Stateful;
import dev.garrison.core.checks.PluginCall;
import dev.garrison.core.checks.PluginGuard;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Calls the mixing rules of peers, through their {@link PluginGuard} if they have one. */
final class MixingCalls {
  private MixingCalls() {}

  static void mix(MixingRule rule, Neighbourhood seen, float[] out) {
    Optional<PluginGuard> guard = PluginGuard.of(rule);
    if (guard.isEmpty()) {
      rule.mix(seen, out);
      return;
    }
    guard
        .get()
        .call(
            new PluginCall(seen.round(), seen.rows(), out) {
              @Override
              protected float[][] invoke(
                  Object plugin, long step, float[][] rows, float[][] result, boolean real) {
                ((MixingRule) plugin).mix(withRows(seen, step, rows), result[0]);
                return result;
              }

              /** Other nodes mix meanwhile, so the declared state cannot be copied. */
              @Override
              protected boolean isRepeatable() {
                return !(rule instanceof Stateful);
              }
            });
  }

  /**
   * Mixes for several nodes. A rule with its own way of doing that keeps it, and is not checked.
   */
  static void mixAll(MixingRule rule, List<Neighbourhood> seen, List<float[]> out) {
    if (PluginGuard.of(rule).isEmpty() || overridesMixAll(rule)) {
      rule.mixAll(seen, out);
    } else {
      IntStream.range(0, seen.size()).parallel().forEach(k -> mix(rule, seen.get(k), out.get(k)));
    }
  }

  private static boolean overridesMixAll(MixingRule rule) {
    return Arrays.stream(rule.getClass().getMethods())
        .anyMatch(method ->
            method.getName().equals("mixAll") && method.getDeclaringClass() != MixingRule.class);
  }

  private static Neighbourhood withRows(Neighbourhood seen, long round, float[][] rows) {
    int[] ids = IntStream.range(0, seen.count()).map(seen::id).toArray();
    return new Neighbourhood(
            seen.node(),
            round,
            rows[0],
            ids,
            Arrays.copyOfRange(rows, 1, rows.length),
            IntStream.range(0, ids.length).mapToDouble(seen::weight).toArray(),
            seen.byzantine())
        .rushing(id -> seen.isRushed(Ints.indexOf(ids, id)));
  }
}
