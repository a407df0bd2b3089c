package dev.garrison.runner.validation;

import com.google.common.primitives.Floats;
import dev.garrison.core.state.State;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.sites.federation.SiteLoss;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Each site's loss on the best model, and on every validated one. One thread. */
final class LossHistory {
  /** The index of the best model. The validated ones follow in order. */
  static final int BEST = 0;

  private static final String PREFIX = "best/site-losses";
  private static final float WORST = Float.MAX_VALUE / 2;
  private static final float MISSING = -Float.MAX_VALUE;

  /** Another processor may round a loss differently, but by less than this share. */
  private static final double ROUNDING = 1e-4;

  /** Checkpoints share these arrays, so they are replaced and never changed. */
  private final Map<Integer, float[]> byMember = new HashMap<>();

  /** The number of models, with the best one. */
  int size() {
    return byMember.values().stream().mapToInt(losses -> losses.length).max().orElse(1);
  }

  void clear() {
    byMember.clear();
  }

  void add(List<SiteLoss> claims, boolean isBest) {
    int model = size();
    if (isBest) {
      List.copyOf(byMember.keySet()).forEach(member -> set(member, BEST, MISSING));
      claims.forEach(claim -> set(claim.member(), BEST, bounded(claim)));
    }
    claims.forEach(claim -> set(claim.member(), model, bounded(claim)));
  }

  /** Takes a site's loss on the best model. If that has changed, so have the site's examples. */
  void remeasured(SiteLoss claim) {
    float before = get(claim.member(), BEST);
    if (before != MISSING && Math.abs(bounded(claim) - before) > ROUNDING * Math.abs(before)) {
      byMember.remove(claim.member());
    }
    set(claim.member(), BEST, bounded(claim));
  }

  /** By how much the losses have risen since a model, at the sites that scored it too. */
  double[] changesSince(int model, List<SiteLoss> claims) {
    return claims.stream()
        .filter(claim -> get(claim.member(), model) != MISSING)
        .mapToDouble(claim -> (double) bounded(claim) - get(claim.member(), model))
        .toArray();
  }

  private static float bounded(SiteLoss claim) {
    return Double.isFinite(claim.loss())
        ? Floats.constrainToRange((float) claim.loss(), -WORST, WORST)
        : WORST;
  }

  private float get(int member, int model) {
    float[] losses = byMember.get(member);
    return losses != null && model < losses.length ? losses[model] : MISSING;
  }

  private void set(int member, int model, float loss) {
    float[] before = byMember.getOrDefault(member, new float[0]);
    float[] after = Arrays.copyOf(before, Math.max(before.length, model + 1));
    Arrays.fill(after, before.length, after.length, MISSING);
    after[model] = loss;
    byMember.put(member, after);
  }

  State state() {
    State state = new State();
    byMember.forEach((member, losses) -> state.putValue(PREFIX + "/" + member, losses));
    return state;
  }

  void restore(Checkpoint checkpoint) {
    State state = checkpoint.stateUnder(PREFIX);
    state.names().forEach(id -> byMember.put(Integer.valueOf(id), state.value(id, float[].class)));
  }
}
