package lab;

import dev.garrison.aggregators.*;
import dev.garrison.core.*;
import java.util.*;

/** Declares its memory, and prints when it is opened and closed. */
@Plugin(name = "saved", summary = "a clipped mean with momentum")
public final class Saved implements Aggregator, Stateful, AutoCloseable {
  private final Mean mean;

  public Saved(Seed seed) {
    mean = new Mean("memory", seed);
    System.err.println("opened");
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    mean.aggregate(proposals, out);
  }

  @Override
  public Map<String, float[]> state() {
    return Map.of("last", mean.last);
  }

  @Override
  public void restore(Map<String, float[]> state) {
    mean.last = state.get("last");
  }

  @Override
  public void close() {
    System.err.println("closed");
  }
}
