package dev.garrison.runner.trainers.server;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.CoordinateWise;
import dev.garrison.aggregators.FillsRows;
import dev.garrison.aggregators.Ledger;
import dev.garrison.aggregators.NeedsDenseRows;
import dev.garrison.aggregators.NeedsWholeRows;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.ServerParameters;
import dev.garrison.aggregators.TrustedGradient;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.attacks.AggregateWatcher;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.KnownModel;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.Stateful;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.Internal;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.internal.Flags;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;

/**
 * The server's side of a sparse codec. Where all workers send the same k coordinates, attack and
 * rule work on rows of length k. Otherwise, and for parts that need whole rows, the rows are
 * unpacked to length d. One thread.
 */
public final class SparseRows {
  /** Every release has refused these. Others get a warning, since runs with them were stored. */
  private static final ImmutableSet<String> REFUSED =
      ImmutableSet.of(
          "median",
          "trimmed-mean",
          "mean-around-median",
          "phocas",
          "median-of-means",
          "bulyan",
          "condense");

  private final SparseCodec codec;
  private final Seed seed;
  private final boolean unpacks;
  private final float[] whole;
  private final float[] sent;
  private final Map<Integer, Payload> unpacked = new HashMap<>();

  /** Refuses a defence that cannot work with such rows. */
  static void check(SparseCodec codec, PluginRegistry registry, RunConfig config, Defence defence) {
    List<Class<?>> before =
        config.preAggregators().stream()
            .<Class<?>>map(spec -> registry.describe(PreAggregator.KIND, spec.name()).type())
            .toList();
    // By name: a reference to the class would make an edit to it repeat every run of a sweep
    boolean momentumFirst =
        !before.isEmpty()
            && before.get(0) == registry.describe(PreAggregator.KIND, "server-momentum").type();
    if (codec.sharesMask() && remembers(defence) && !momentumFirst) {
      throw UserException.option(
          Flags.CODEC.name(),
          config.codec(),
          "the defence remembers coordinates that change at every step; begin --pre-aggregators with server-momentum");
    }
    if (isRefused(registry, config.aggregator())) {
      Optional<String> problem = mostlyZeros(codec, registry, config);
      if (problem.isPresent()) {
        throw UserException.option(Flags.CODEC.name(), config.codec(), problem.get());
      }
    }
  }

  /** The cause and the remedy, if the coordinates that workers leave out would mislead the rule. */
  private static Optional<String> mostlyZeros(
      SparseCodec codec, PluginRegistry registry, RunConfig config) {
    boolean filled =
        config.preAggregators().stream()
            .map(spec -> registry.describe(PreAggregator.KIND, spec.name()).type())
            .anyMatch(type -> type.isAnnotationPresent(FillsRows.class));
    return codec.sharesMask() || filled || !isByCoordinate(registry, config.aggregator())
        ? Optional.empty()
        : Optional.of(
            "workers send different coordinates, so %s would see mostly zeros; add --pre-aggregators nnm, or take rand-k"
                .formatted(config.aggregator().name()));
  }

  /** Whether a rule that {@link #isByCoordinate} is refused, not only warned of. */
  @Internal
  public static boolean isRefused(PluginRegistry registry, PluginSpec spec) {
    PluginDescription rule = registry.describe(Aggregator.KIND, spec.name());
    return REFUSED.contains(rule.name())
        || rule.arguments().stream()
            .filter(inner -> inner.name().equals("rule") && inner.type().equals("plugin"))
            .map(inner -> PluginSpec.parse(spec.args().getOrDefault("rule", inner.defaultValue())))
            .filter(inner -> registry.knows(Aggregator.KIND, inner.name()))
            .anyMatch(inner -> isRefused(registry, inner));
  }

  /** Whether a rule, or the one inside it, judges each coordinate by itself. */
  public static boolean isByCoordinate(PluginRegistry registry, PluginSpec spec) {
    PluginDescription rule = registry.describe(Aggregator.KIND, spec.name());
    Map<String, String> values = new HashMap<>(registry.spelled(Aggregator.KIND, spec).args());
    rule.arguments()
        .forEach(argument -> values.putIfAbsent(argument.name(), argument.defaultValue()));
    return needsDenseRows(rule.type(), values)
        || (rule.type().isAnnotationPresent(CoordinateWise.class)
            && !rule.type().isAnnotationPresent(NeedsDenseRows.class)
            && !LoneValue.survives(registry, spec))
        || rule.arguments().stream()
            .filter(argument -> argument.type().equals("plugin"))
            .map(argument -> PluginSpec.parse(values.get(argument.name())))
            .anyMatch(
                inner ->
                    (registry.knows(Aggregator.KIND, inner.name())
                            || isRuleClass(inner.name(), rule))
                        && isByCoordinate(registry, inner));
  }

  private static boolean isRuleClass(String name, PluginDescription outer) {
    try {
      return Aggregator.class.isAssignableFrom(
          Class.forName(name, false, outer.type().getClassLoader()));
    } catch (ClassNotFoundException e) {
      // The argument names a plugin of another kind, or none
      return false;
    }
  }

  private static boolean needsDenseRows(Class<?> type, Map<String, String> arguments) {
    NeedsDenseRows declared = type.getAnnotation(NeedsDenseRows.class);
    if (declared == null) {
      return false;
    }
    List<String> given =
        arguments.entrySet().stream()
            .map(entry -> Ascii.toLowerCase(entry.getKey() + ":" + entry.getValue()))
            .toList();
    return declared.unless().length == 0
        || Stream.of(declared.unless())
            .anyMatch(any -> Splitter.on('|').splitToStream(any).noneMatch(given::contains));
  }

  private static boolean remembers(Defence defence) {
    return defence.parts().values().stream()
        .anyMatch(part -> part instanceof Stateful && !(part instanceof Ledger));
  }

  SparseRows(SparseCodec codec, TrainerParts parts, Defence defence) {
    RunConfig config = parts.config();
    PluginRegistry registry = parts.registry();
    int dimension = parts.replica().dimension();
    mostlyZeros(codec, registry, config).ifPresent(problem -> warn(parts, problem));
    this.codec = codec;
    this.seed = config.numerics().seed();
    this.whole = new float[dimension];
    this.sent = new float[codec.length(dimension)];
    this.unpacks =
        !codec.sharesMask()
            || remembers(defence)
            || config.preAggregators().stream()
                .map(spec -> registry.describe(PreAggregator.KIND, spec.name()))
                .anyMatch(SparseRows::usesPositions)
            || needsWholeRows(registry.describe(Aggregator.KIND, config.aggregator().name()))
            || config
                .attack()
                .filter(spec -> needsWholeRows(registry.describe(Attack.KIND, spec.name())))
                .isPresent();
  }

  /** Warns of the run's codec, in the log and in the outcome. */
  @Internal
  public static void warn(TrainerParts parts, String problem) {
    String line = "%s %s: %s".formatted(Flags.CODEC, parts.config().codec(), problem);
    LogManager.getLogger().warn(line);
    parts.notes().warn(line);
  }

  private static boolean needsWholeRows(PluginDescription plugin) {
    return Stateful.class.isAssignableFrom(plugin.type())
        || usesPositions(plugin)
        // Plugins written before the annotation existed rely on these names
        || plugin.arguments().stream()
            .anyMatch(argument -> argument.name().matches("coordinate|mask"));
  }

  private static boolean usesPositions(PluginDescription plugin) {
    return plugin.type().isAnnotationPresent(NeedsWholeRows.class)
        || AggregateWatcher.class.isAssignableFrom(plugin.type())
        || plugin.provided().contains(KnownModel.class)
        || plugin.provided().contains(ServerParameters.class)
        || plugin.provided().contains(ParameterRanges.class)
        || plugin.provided().contains(TrustedGradient.class);
  }

  /** The length of the rows that attack and rule see. */
  int length() {
    return unpacks ? whole.length : sent.length;
  }

  /** The answers as attack and rule see them; valid for this step. */
  ImmutableList<WorkerResult> received(long step, List<WorkerResult> answers) {
    return answers.stream()
        .map(answer -> received(step, answer))
        .collect(ImmutableList.toImmutableList());
  }

  private WorkerResult received(long step, WorkerResult answer) {
    Vectors.scale(codec.scale(whole.length), answer.row(), answer.row(), 0, sent.length);
    if (!unpacks) {
      return answer;
    }
    Payload row = unpacked.computeIfAbsent(answer.worker(), worker -> codec.payload(whole.length));
    codec.scatter(SparseCodec.ofStep(seed, step), answer.row(), row.toFloats());
    return new WorkerResult(answer.worker(), row, answer.loss(), answer.averages());
  }

  /** Leaves of a forged row what a worker can send. */
  void restrict(long step, float[] forged) {
    if (unpacks) {
      codec.select(SparseCodec.ofStep(seed, step), forged, sent);
      codec.scatter(SparseCodec.ofStep(seed, step), sent, forged);
    }
  }

  /** The aggregate at length d; valid for this step. */
  float[] whole(long step, float[] aggregate) {
    if (unpacks) {
      return aggregate;
    }
    codec.scatter(SparseCodec.ofStep(seed, step), aggregate, whole);
    return whole;
  }
}
