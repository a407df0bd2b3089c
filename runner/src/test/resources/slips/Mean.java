package lab;

import dev.garrison.aggregators.*;
import dev.garrison.core.*;
import java.util.*;

/** A clipped mean, with one slip or one harmless habit. */
@Plugin(name = "mean", summary = "a clipped mean")
@Requires(perF = 2, plus = 1)
public final class Mean implements Aggregator {
  private static float[] shared;
  private final String with;
  private final Seed seed;
  private final SplittableRandom random;
  private final Map<Long, Float> cache = new HashMap<>();
  float[] last = {};
  private int calls;

  public Mean(@Arg(name = "with", value = "nothing", help = "habits") String with, Seed seed) {
    this.with = with;
    this.seed = seed;
    random = with.contains("generator") ? seed.random() : null;
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    long step = proposals.step();
    if (with.contains("late") && step < 4) {
      Arrays.fill(out, 0);
      return;
    }
    float[] mean = new float[out.length];
    for (float[] given : proposals.rows()) {
      float[] row = with.contains("in-place") ? given : given.clone();
      for (int j = 0; j < row.length; j++) {
        row[j] = Math.max(-1, Math.min(1, row[j])) / proposals.count();
        mean[j] += row[j];
        if (with.contains("uneven") && row[j] > 0) {
          random.nextInt();
        }
      }
    }
    float scale = 1;
    if (random != null) {
      scale = random.nextFloat();
    } else if (with.equals("cache")) {
      scale = cache.computeIfAbsent(step, key -> seed.derive("scale", key).random().nextFloat());
    } else if (with.equals("counted-draws")) {
      scale = seed.derive("scale", calls++).random().nextFloat();
    }
    if (with.contains("step-zero") ? step == 0 : last.length == 0) {
      last = new float[out.length];
    }
    float[] before = with.equals("static") && shared != null ? shared : last;
    for (int j = with.contains("gap") ? 1 : 0; j < out.length; j++) {
      float old = with.equals("adding") ? out[j] : with.equals("times-zero") ? 0 * out[j] : 0;
      out[j] = old + scale * mean[j] + before[j] / 2;
    }
    if (with.contains("memory")) {
      last = out.clone();
    } else if (with.equals("static")) {
      shared = out.clone();
    }
  }
}
