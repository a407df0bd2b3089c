package dev.garrison.cluster.update;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.garrison.core.Bindings;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.ModelWithGradient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How every worker of a run makes its update: a sampling stage, a gradient stage, any transforms,
 * and a codec. The same value goes to workers in this process, to nodes and to sites. Immutable.
 */
public final class UpdateSpec {
  private final ImmutableList<PluginSpec> specs;
  private final ImmutableList<Stage> stages;

  private UpdateSpec(List<PluginSpec> specs) {
    this.specs = ImmutableList.copyOf(specs);
    stages = specs.stream().map(Stages::create).collect(toImmutableList());
    int size = stages.size();
    if (size < 3
        || names().size() < size
        || !(stages.get(0) instanceof SampleStage)
        || !(stages.get(1) instanceof GradientStage)
        || !stages.subList(2, size - 1).stream().allMatch(Transform.class::isInstance)
        || !(stages.get(size - 1) instanceof CodecStage)) {
      throw new UserException(
          "stages %s: expected a sample, a gradient, each transform at most once, and a codec, in this order"
              .formatted(Lists.transform(specs, PluginSpec::name)));
    }
    if ((sample() instanceof PoissonSample) != (gradient() instanceof PrivateGradient)) {
      throw new UserException(
          "stages %s: poisson and private-gradient only go together".formatted(names()));
    }
  }

  /**
   * Checks a list of stages.
   *
   * @throws UserException naming an unknown stage or argument, a bad value, or a wrong order
   */
  public static UpdateSpec of(List<PluginSpec> stages) {
    return new UpdateSpec(stages);
  }

  /** Translates the settings that records and messages have as fields; 0 leaves a stage out. */
  public static UpdateSpec of(float clip, float momentum, PluginSpec codec) {
    List<PluginSpec> all =
        new ArrayList<>(List.of(PluginSpec.of("sample"), PluginSpec.of("gradient")));
    if (clip > 0) {
      all.add(
          PluginSpec.of(WorkerClip.NAME)
              .set("norm", Float.toString(Math.min(clip, Float.MAX_VALUE))));
    }
    if (momentum != 0) {
      all.add(PluginSpec.of(WorkerMomentum.NAME).set("beta", Float.toString(momentum)));
    }
    all.add(PluginSpec.of(CodecStage.NAME).set("name", codec.toString()));
    return of(all);
  }

  /** The names of all stages of this installation. */
  public static ImmutableSet<String> known() {
    return Stages.names();
  }

  /** Their classes, which no other code has to name. */
  public static Stream<Class<?>> types() {
    return Stages.types();
  }

  /** The spec that a run's registry {@linkplain #providedBy provides}, if any. */
  public static Optional<UpdateSpec> in(PluginRegistry registry) {
    return Optional.ofNullable(registry.provided().values().getInstance(UpdateSpec.class));
  }

  /**
   * A registry that carries this spec through a transport to the workers that are built with it.
   */
  public PluginRegistry providedBy(PluginRegistry registry) {
    return registry.providing(Bindings.none().with(UpdateSpec.class, this));
  }

  /**
   * This spec with more stages. Each replaces the one with its role; a new transform comes last.
   */
  public UpdateSpec with(List<PluginSpec> others) {
    List<PluginSpec> all = new ArrayList<>(specs);
    for (PluginSpec other : others) {
      Stage stage = Stages.create(other);
      int same = Iterables.indexOf(all, spec -> spec.name().equals(other.name()));
      if (stage instanceof SampleStage) {
        all.set(0, other);
      } else if (stage instanceof GradientStage) {
        all.set(1, other);
      } else if (same >= 0) {
        all.set(same, other);
      } else {
        all.add(all.size() - 1, other);
      }
    }
    return of(all);
  }

  /** This spec with private sampling and gradients. */
  public UpdateSpec with(Privacy privacy) {
    return with(privacy.stages());
  }

  /**
   * Returns this spec with a momentum that flushes negligible values to zero, if it has a momentum.
   */
  public UpdateSpec withFlushedMomentum() {
    return withMomentumFlag("flush");
  }

  /** Returns this spec with a momentum that looks ahead, if it has a momentum. */
  public UpdateSpec withLookAhead() {
    return withMomentumFlag(WorkerMomentum.LOOK_AHEAD);
  }

  private UpdateSpec withMomentumFlag(String argument) {
    return of(
        Lists.transform(
            specs,
            spec -> spec.name().equals(WorkerMomentum.NAME) ? spec.set(argument, "true") : spec));
  }

  /** The stages with their arguments, in order. */
  public ImmutableList<PluginSpec> stages() {
    return specs;
  }

  /** The stages' names, in order. */
  public ImmutableSet<String> names() {
    return specs.stream().map(PluginSpec::name).collect(ImmutableSet.toImmutableSet());
  }

  /** The names of the transforms that keep d values for each worker in the checkpoints. */
  public ImmutableSet<String> memories() {
    return ImmutableSet.copyOf(
        Maps.filterValues(transforms(), stage -> stage.state() == Transform.State.CHECKPOINT)
            .keySet());
  }

  /** Whether the transforms keep only a momentum, which follows from their results. */
  public boolean yieldsItsState() {
    return memories().size() == 1
        && Iterables.getLast(transforms().values()) instanceof WorkerMomentum;
  }

  /** Whether all stages can leave the update on a device. */
  public boolean worksOnRows() {
    return privacy().isEmpty()
        && transforms().values().stream().allMatch(RowTransform.class::isInstance);
  }

  /** The settings of DP-SGD; empty for plain gradients. */
  public Optional<Privacy> privacy() {
    return sample() instanceof PoissonSample sample
            && gradient() instanceof PrivateGradient gradient
        ? Optional.of(
            new Privacy(sample.rate(), gradient.noise(), gradient.clip(), gradient.divisor()))
        : Optional.empty();
  }

  /** Whether the sampling stage balances a worker's classes, fully or softly. */
  public boolean balancesClasses() {
    return sample() instanceof BalancedSample || sample() instanceof SoftSample;
  }

  /** Returns the order of a worker's batches, given that of its partition. */
  public BatchOrder order(BatchOrder ofPartition) {
    return sample() instanceof OrderedSample ordered ? ordered.order(ofPartition) : ofPartition;
  }

  /**
   * Refuses stages that use classes, with a {@link UserException}, if the data or the model cannot
   * serve them.
   */
  public void checkClasses(DataShape shape, Model model) {
    boolean offsets = gradient() instanceof OffsetGradient;
    String option = offsets && !(sample() instanceof SoftSample) ? "logit-offset" : "class-weights";
    if ((offsets || balancesClasses()) && !(shape.isClassification() && shape.targets() == 1)) {
      throw UserException.option(
          option, "needs one class per example, which these data lack; leave it out");
    } else if (offsets && model instanceof ModelWithGradient) {
      throw UserException.option(
          option,
          "this model computes its own loss, so its logits cannot be shifted; use --class-weights balanced");
    }
  }

  /** The codec, with its arguments. */
  public PluginSpec codec() {
    return ((CodecStage) Iterables.getLast(stages)).codec();
  }

  /** The maximum norm of an update; 0 for any. */
  public float clip() {
    return transforms().get(WorkerClip.NAME) instanceof WorkerClip clip ? clip.norm() : 0;
  }

  /** The momentum's β; 0 for none. */
  public float momentum() {
    return transforms().get(WorkerMomentum.NAME) instanceof WorkerMomentum momentum
        ? momentum.beta()
        : 0;
  }

  /** The momentum's look-ahead; empty if workers have none. */
  public Optional<LookAhead> lookAhead() {
    return transforms().get(WorkerMomentum.NAME) instanceof WorkerMomentum momentum
        ? momentum.lookAhead()
        : Optional.empty();
  }

  SampleStage sample() {
    return (SampleStage) stages.get(0);
  }

  GradientStage gradient() {
    return (GradientStage) stages.get(1);
  }

  ImmutableMap<String, Transform> transforms() {
    return IntStream.range(2, stages.size() - 1)
        .boxed()
        .collect(
            ImmutableMap.toImmutableMap(i -> specs.get(i).name(), i -> (Transform) stages.get(i)));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof UpdateSpec spec && stages.equals(spec.stages);
  }

  @Override
  public int hashCode() {
    return stages.hashCode();
  }

  @Override
  public String toString() {
    return Joiner.on(' ').join(specs);
  }
}
