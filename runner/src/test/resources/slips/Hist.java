package lab;

import dev.garrison.aggregators.*;
import dev.garrison.core.*;
import java.util.*;

@Plugin(name = "hist", summary = "a moving average in another class's static map")
public final class Hist implements Aggregator {
  private static final class Store {
    static final Map<String, float[]> MEMORY = new HashMap<>();
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    float[] average = Store.MEMORY.computeIfAbsent("average", key -> new float[out.length]);
    for (int j = 0; j < out.length; j++) {
      out[j] = average[j] = (average[j] + proposals.row(0)[j]) / 2;
    }
  }
}
