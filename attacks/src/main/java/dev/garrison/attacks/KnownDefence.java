package dev.garrison.attacks;

import com.google.common.collect.Streams;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.CoordinateWise;
import dev.garrison.aggregators.LongSearch;
import dev.garrison.aggregators.NoteSink;
import dev.garrison.aggregators.Pipeline;
import dev.garrison.aggregators.ProjectedTrials;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RotationEquivariant;
import dev.garrison.aggregators.RowRule;
import dev.garrison.aggregators.RuleCalls;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.Stateful;
import dev.garrison.core.checks.PluginCopies;
import dev.garrison.core.checks.PluginGuard;
import dev.garrison.core.marks.Internal;
import dev.garrison.core.state.State;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A defence as its adversary knows it: what it is, and what it makes of rows that the adversary
 * tries on it. Counts these runs, which are what a search costs. One thread at a time.
 */
public final class KnownDefence implements RowRule {
  private final Aggregator defence;

  /** Builds the twin when an attack first asks for it; empty if no twin can serve. */
  private final Optional<Supplier<Aggregator>> twinFactory;

  private Optional<KnownDefence> twin = Optional.empty();
  private Optional<KnownDefence> forgetful = Optional.empty();

  /**
   * Builds the copy that a trial runs on; empty if the defence has no state, or cannot be copied.
   */
  private final Optional<Supplier<Aggregator>> copies;

  /** Whether such a copy gets the defence's state. */
  private final boolean remembers;

  private final Optional<ProjectedTrials> projected;
  private final LearntSeparation separation = new LearntSeparation();
  private long runs;
  private final Set<String> remarks = new LinkedHashSet<>();

  /**
   * @param defence the rule, pre-aggregators included
   */
  public KnownDefence(Aggregator defence) {
    this(defence, Optional.empty(), true);
  }

  /**
   * A defence that may have a {@link #twin}, and whose state trials leave unchanged.
   *
   * @param defence the rule, pre-aggregators included
   * @param another builds the same defence from new parts; called once for the twin, and for each
   *     trial if the defence has state
   */
  public KnownDefence(Aggregator defence, Supplier<Aggregator> another) {
    this(defence, Optional.of(another), true);
  }

  private KnownDefence(
      Aggregator defence, Optional<Supplier<Aggregator>> another, boolean remembers) {
    this.remembers = remembers;
    this.defence = defence;
    this.projected = ProjectedTrials.of(defence);
    this.copies = Pipeline.statefulParts(defence).isEmpty() ? Optional.empty() : another;
    this.twinFactory =
        copies.isEmpty()
                && (Pipeline.isRotationEquivariant(defence) || Pipeline.endsCoordinateWise(defence))
            ? another
            : Optional.empty();
  }

  /**
   * The same defence for shorter rows with the same inner products. It is a second object, since
   * parts keep arrays as long as their rows. Empty unless every part is {@link
   * RotationEquivariant}; the rule may be {@link CoordinateWise} instead.
   */
  public Optional<KnownDefence> twin() {
    if (twin.isEmpty()) {
      twin = twinFactory.map(factory -> new KnownDefence(factory.get()));
    }
    return twin;
  }

  /** Returns the defence as it was before its first step, or itself if it cannot be copied. */
  KnownDefence withoutMemory() {
    if (forgetful.isEmpty()) {
      forgetful = copies.map(factory -> new KnownDefence(defence, copies, false));
    }
    return forgetful.orElse(this);
  }

  /**
   * Whether an attack may run the defence on rows of its own making. A {@link Stateful} one must be
   * known well enough to be copied.
   */
  public boolean mayBeRun() {
    return copies.isPresent() || Pipeline.statefulParts(defence).isEmpty();
  }

  /** Runs a trial, and frees the copy that it ran on. */
  private void trial(Proposals proposals, Consumer<Aggregator> use) {
    // The attack may try its view's own rows, whose notes the run records.
    NoteSink recording = proposals.noteSink();
    proposals.notingTo(NoteSink.NONE);
    try {
      if (copies.isPresent()) {
        proposals.space().scoped(() -> run(proposals.space(), use));
      } else {
        // The defence itself keeps the rows that it takes
        run(proposals.space(), use);
      }
    } finally {
      proposals.notingTo(recording);
    }
  }

  private void run(RowSpace space, Consumer<Aggregator> use) {
    try (PluginCopies owner = new PluginCopies()) {
      Aggregator tried = owner.build(() -> forTrial(space));
      PluginGuard.trial(() -> use.accept(tried));
    }
  }

  /** A new object each time, since {@link Stateful#restore} is only defined before a first step. */
  private Aggregator forTrial(RowSpace space) {
    if (copies.isEmpty()) {
      return defence;
    }
    Aggregator copy = copies.get().get();
    if (!remembers) {
      return copy;
    }
    Streams.forEachPair(
        Pipeline.statefulParts(defence).stream(),
        Pipeline.statefulParts(copy).stream(),
        (real, part) -> space.reportingCopies(real, () -> Pipeline.copyState(real, part)));
    return copy;
  }

  /**
   * Lets an attack say in a few words that it fell short of its full strength. Reports show each
   * text once.
   */
  public void remark(String text) {
    remarks.add(text);
  }

  /** The texts given to {@link #remark}. */
  public List<String> remarks() {
    return List.copyOf(remarks);
  }

  /** As {@link #mayBeRun}, with a remark if not. */
  boolean allowsSearch() {
    boolean allowed = mayBeRun();
    if (!allowed) {
      remark("could not search: the defence's state cannot be copied");
    }
    return allowed;
  }

  /** Whether the {@link #twin} needs nothing of the rows but their inner products. */
  boolean isRotationEquivariant() {
    return Pipeline.isRotationEquivariant(defence);
  }

  /** Faster trials for a search that needs only one inner product of the result. */
  Optional<ProjectedTrials> projected() {
    return projected;
  }

  /** Returns the norm beyond which a row's length does not count; infinite if there is none. */
  double normLimit(Proposals proposals) {
    return Pipeline.normLimit(defence, proposals);
  }

  LearntSeparation learntSeparation() {
    return separation;
  }

  /** Returns what searches have learnt of the defence, which a checkpoint keeps. */
  @Internal
  public State learnt() {
    return separation.save();
  }

  /** Takes what {@link #learnt} gave out of a checkpoint's state, and returns the rest. */
  @Internal
  public State restoreLearnt(State state) {
    separation.load(state);
    return state.without(LearntSeparation.NAME);
  }

  /** Counts one of those trials as a run. */
  void countRun() {
    runs++;
  }

  /** The rule alone, without the pre-aggregators before it. */
  public Aggregator rule() {
    return defence instanceof Pipeline pipeline ? pipeline.rule() : defence;
  }

  /** How often the adversary ran it or its twin, steps that would have been skipped included. */
  public long runs() {
    return runs
        + twin.map(KnownDefence::runs).orElse(0L)
        + forgetful.map(KnownDefence::runs).orElse(0L);
  }

  @Override
  public void aggregate(Proposals proposals, Row out) {
    // An attack may run it again and again
    LongSearch.checkInterrupt();
    runs++;
    trial(proposals, tried -> RuleCalls.aggregate(tried, proposals, out));
  }

  @Override
  public void select(Proposals proposals, float[] scratch) {
    LongSearch.checkInterrupt();
    runs++;
    trial(proposals, tried -> RuleCalls.select(tried, proposals, scratch));
  }
}
