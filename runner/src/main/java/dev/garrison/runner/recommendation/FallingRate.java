package dev.garrison.runner.recommendation;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.primitives.Doubles;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.schedules.Polynomial;
import dev.garrison.runner.schedules.Trapezoid;
import dev.garrison.runner.schedules.WarmRestarts;
import dev.garrison.runner.stored.Identity;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A schedule that falls to zero at the end of a run, and again at the end of each extension.
 * Momentum delays the updates, so at a constant rate an attacker can make training oscillate as it
 * ends.
 *
 * @param power of its polynomial; a trapezoid has 1
 * @param holds whether it is a {@link Trapezoid}
 * @param ends the rising steps at which it reaches zero
 */
public record FallingRate(double peak, double power, boolean holds, List<Long> ends) {
  private static final String ONCE = "polynomial";
  private static final String EXTENDED = "warm-restarts";
  private static final String HOLDING = "trapezoid";
  private static final String PEAK = "initial-rate";

  /** One that falls from its first step on. */
  public FallingRate(double peak, double power, List<Long> ends) {
    this(peak, power, false, ends);
  }

  /** Empty for any other schedule. */
  public static Optional<FallingRate> of(PluginSpec schedule) {
    Map<String, String> args = schedule.args();
    boolean once = schedule.isOneOf(Polynomial.class) && "0".equals(args.get("end-rate"));
    String ends = args.getOrDefault(once ? "decay-step" : "steps", "");
    Double peak = Doubles.tryParse(args.getOrDefault(PEAK, ""));
    Double power = Doubles.tryParse(args.getOrDefault("power", "1"));
    return (once || schedule.isOneOf(WarmRestarts.class, Trapezoid.class))
            && peak != null
            && power != null
            && ends.matches("\\d{1,18}(-\\d{1,18})*")
        ? Optional.of(
            new FallingRate(
                peak,
                power,
                schedule.isOneOf(Trapezoid.class),
                Splitter.on('-').splitToStream(ends).map(Long::valueOf).toList()))
        : Optional.empty();
  }

  /** That of a run's identity. */
  public static Optional<FallingRate> of(Identity identity) {
    return identity.plugin(Flags.LEARNING_RATE).flatMap(FallingRate::of);
  }

  /** The step from which the rate stays zero. */
  public long end() {
    return Iterables.getLast(ends);
  }

  /** Whether this is an extension of a schedule, with the same rates in the steps made so far. */
  public boolean continues(FallingRate earlier, long steps) {
    return steps <= earlier.end()
        && ends.size() > earlier.ends.size()
        && earlier.equals(withEnds(ends.subList(0, earlier.ends.size())));
  }

  /** A warning if a run goes on after the rate has reached zero; a last step of 0 means no end. */
  public Optional<String> warning(long lastStep) {
    return lastStep > 0 && lastStep <= end()
        ? Optional.empty()
        : Optional.of(
            "--learning-rate: it is 0 from step %d on, so later steps learn nothing; give %s"
                .formatted(
                    end(),
                    lastStep > 0
                        ? "--lr " + extendedTo(lastStep).spec()
                        : "a positive --max-step"));
  }

  /** The same schedule, which falls once more from its peak if it ends before a step. */
  public FallingRate extendedTo(long step) {
    return step <= end()
        ? this
        : withEnds(ImmutableList.<Long>builder().addAll(ends).add(step).build());
  }

  /** The same shape from another peak. */
  public FallingRate withPeak(double other) {
    return new FallingRate(other, power, holds, ends);
  }

  /** The same shape with other ends. */
  public FallingRate withEnds(List<Long> others) {
    return new FallingRate(peak, power, holds, others);
  }

  /** As {@code --learning-rate} takes it. */
  public PluginSpec spec() {
    PluginSpec spec =
        ends.size() == 1 && !holds
            ? PluginSpec.of(ONCE)
                .set(PEAK, text(peak))
                .set("end-rate", "0")
                .set("decay-step", Long.toString(end()))
            : PluginSpec.of(holds ? HOLDING : EXTENDED)
                .set(PEAK, text(peak))
                .set("steps", Joiner.on('-').join(ends));
    return power == 1 ? spec : spec.set("power", text(power));
  }

  /** Rounds to two significant digits. */
  static double rounded(double value) {
    return new BigDecimal(value, new MathContext(2)).doubleValue();
  }

  /** Returns a value with two significant digits, as an option takes it. */
  public static String roundedText(double value) {
    return text(rounded(value));
  }

  static String text(double value) {
    return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }
}
