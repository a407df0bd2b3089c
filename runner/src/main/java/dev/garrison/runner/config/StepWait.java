package dev.garrison.runner.config;

import com.google.common.primitives.Doubles;
import dev.garrison.cluster.AdaptiveTimeout;
import dev.garrison.cluster.FixedTimeout;
import dev.garrison.cluster.StepTimeout;
import dev.garrison.core.OptionValues;
import dev.garrison.runner.options.Flags;
import java.time.Duration;

/**
 * {@code --step-timeout}: how long a step waits for proposals.
 *
 * @param text as a user writes it: seconds, {@code adaptive} or {@code none}
 */
public record StepWait(String text) {
  private static final String ADAPTIVE = "adaptive";
  private static final String NONE = "none";
  private static final double MOST_SECONDS = 1e9;

  /** Checks the form. */
  public StepWait {
    boolean named = text.equals(ADAPTIVE) || text.equals(NONE);
    if (!named && !(seconds(text) > 0 && seconds(text) < MOST_SECONDS)) {
      throw Flags.STEP_TIMEOUT.refusal(
          "expected seconds above 0, adaptive or none, got \"" + text + "\"");
    }
  }

  /** A timeout that follows the faster half suits only workers that can stand in for each other. */
  static StepWait read(OptionValues options, boolean cluster, boolean owners) {
    String remote = owners ? Long.toString(FixedTimeout.FOR_OWNERS.toSeconds()) : ADAPTIVE;
    return new StepWait(Flags.STEP_TIMEOUT.find(options).orElse(cluster ? remote : NONE));
  }

  /** Whether a step waits for all workers without a time limit. */
  public boolean isEndless() {
    return text.equals(NONE);
  }

  /** Creates a timeout that has not measured any step yet. */
  public StepTimeout timeout() {
    return switch (text) {
      case ADAPTIVE -> new AdaptiveTimeout();
      case NONE -> FixedTimeout.none();
      default -> new FixedTimeout(Duration.ofNanos((long) (seconds(text) * 1e9)));
    };
  }

  private static double seconds(String text) {
    Double seconds = Doubles.tryParse(text);
    return seconds == null ? Double.NaN : seconds;
  }
}
