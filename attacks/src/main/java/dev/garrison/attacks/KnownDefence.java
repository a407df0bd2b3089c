package dev.garrison.attacks;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.CoordinateWise;
import dev.garrison.aggregators.LongSearch;
import dev.garrison.aggregators.Pipeline;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RotationEquivariant;
import dev.garrison.core.Stateful;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A defence as its adversary knows it: what it is, and what it makes of rows that the adversary
 * tries on it. Counts these runs, which are what a search costs. One thread at a time.
 */
public final class KnownDefence implements Aggregator {
  private final Aggregator defence;
  private final Optional<KnownDefence> twin;
  private long runs;

  /**
   * @param defence the rule, pre-aggregators included
   */
  public KnownDefence(Aggregator defence) {
    this.defence = defence;
    this.twin = Optional.empty();
  }

  /**
   * A defence that may have a {@link #twin}.
   *
   * @param defence the rule, pre-aggregators included
   * @param another builds the same defence from new parts; called here if a twin can serve
   */
  public KnownDefence(Aggregator defence, Supplier<Aggregator> another) {
    this.defence = defence;
    this.twin =
        Pipeline.isRotationEquivariant(defence) || Pipeline.endsCoordinateWise(defence)
            ? Optional.of(new KnownDefence(another.get()))
            : Optional.empty();
  }

  /**
   * The same defence for shorter rows with the same inner products. It is a second object, since
   * parts keep arrays as long as their rows. Empty unless every part is {@link
   * RotationEquivariant}; the rule may be {@link CoordinateWise} instead.
   */
  public Optional<KnownDefence> twin() {
    return twin;
  }

  /**
   * Whether an attack may run the defence on rows of its own making: not when a part of it is
   * {@link Stateful}, since what it remembers would then be made up too.
   */
  public boolean mayBeRun() {
    return !(defence instanceof Stateful)
        && !(defence instanceof Pipeline pipeline && pipeline.hasMemory());
  }

  /** Whether the {@link #twin} needs nothing of the rows but their inner products. */
  boolean isRotationEquivariant() {
    return Pipeline.isRotationEquivariant(defence);
  }

  /** The rule alone, without the pre-aggregators before it. */
  public Aggregator rule() {
    return defence instanceof Pipeline pipeline ? pipeline.rule() : defence;
  }

  /** How often the adversary ran it or its twin, steps that would have been skipped included. */
  public long runs() {
    return runs + twin.map(KnownDefence::runs).orElse(0L);
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    // An attack may run it again and again
    LongSearch.checkInterrupt();
    runs++;
    defence.aggregate(proposals, out);
  }

  @Override
  public void select(Proposals proposals, float[] scratch) {
    LongSearch.checkInterrupt();
    runs++;
    defence.select(proposals, scratch);
  }
}
