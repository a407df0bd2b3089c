package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.experiments.Spaces;
import dev.garrison.testing.Outcome;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Runs of a small net in this process, with the rows in a chosen kind of space. */
public final class DeviceRuns {
  public static final String DEVICE = "device";
  public static final String HEAP = "heap";

  private static final String NET = "--dataset blobs --model mlp,hidden:8 --seed 3 --trace ";
  private static final Pattern TRAFFIC = Pattern.compile("device-bytes-per-step=(\\d+)");

  private DeviceRuns() {}

  /** Does work whose replicas open a kind of space. */
  public static <T> T in(String space, Supplier<T> work) {
    System.setProperty(Spaces.PROPERTY, space);
    try {
      return work.get();
    } finally {
      System.clearProperty(Spaces.PROPERTY);
    }
  }

  /** Opens the net's trainer, which has no model yet. */
  public static Stepper open(String space, String options) {
    return in(space, () -> new Stepper(NET + options));
  }

  public static DeviceSpace<?> device(Stepper run) {
    return (DeviceSpace<?>) run.parts.replica().space();
  }

  /** Returns how many whole vectors cross during some steps. */
  public static long crossings(Stepper run, int steps) {
    long before = device(run).traffic();
    run.advance(steps);
    return (device(run).traffic() - before) / Float.BYTES / run.parts.replica().dimension();
  }

  /** Runs the program in a space, however that ends. */
  public static Outcome attempt(String space, String options) {
    return in(space, () -> Runs.run(Splitter.on(' ').omitEmptyStrings().splitToList(options)));
  }

  /** Trains the net, and asserts that it succeeds. */
  public static Outcome train(String space, String options) {
    Outcome outcome = attempt(space, NET + options);
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  /**
   * Returns the bytes that crossed at each step, but for the first, which the model's upload and
   * its first evaluation precede.
   */
  public static List<Long> traffic(Outcome run) {
    List<Long> bytes =
        TRAFFIC.matcher(run.err()).results().map(found -> Long.valueOf(found.group(1))).toList();
    assertTrue(bytes.size() > 1, run.err());
    return bytes.subList(1, bytes.size());
  }
}
