package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Ledger;
import dev.garrison.aggregators.NeedsWholeRows;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.ServerParameters;
import dev.garrison.aggregators.Traits.Trait;
import dev.garrison.aggregators.TrustedGradient;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.python.PythonNeeds;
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
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.defence.DefenceProperties;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.RunRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The server's side of a sparse codec. Where all workers send the same k coordinates, attack and
 * rule work on rows of length k. Otherwise, and for parts that need whole rows, the rows are
 * unpacked to length d. One thread.
 */
public final class SparseRows {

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
    if (codec.sharesMask() && comparesSteps(defence) && !momentumFirst) {
      throw UserException.option(
          Flags.CODEC.name(),
          config.codec(),
          "the defence remembers coordinates that change at every step; begin --pre-aggregators with server-momentum");
    }
    if (!codec.sharesMask() && RunRules.properties(registry, config).refusesSparseRows()) {
      throw UserException.option(
          Flags.CODEC.name(), config.codec(), mostlyZeros(config, config.aggregator()));
    }
  }

  /** Warns of the first stage that the coordinates which workers leave out would mislead. */
  public static void warnOfZeros(SparseCodec codec, TrainerParts parts) {
    if (!codec.sharesMask()) {
      RunRules.properties(parts.registry(), parts.config())
          .needingDenseRows()
          .ifPresent(stage -> warn(parts, mostlyZeros(parts.config(), stage)));
    }
  }

  private static String mostlyZeros(RunConfig config, PluginSpec stage) {
    return "workers send different coordinates, so %s would see mostly zeros; %s, or take rand-k"
        .formatted(
            stage.name(),
            config.preAggregators().contains(stage)
                ? "leave it out, put nnm before it"
                : "add --pre-aggregators nnm");
  }

  private static boolean remembers(Defence defence) {
    return defence.parts().values().stream().anyMatch(SparseRows::remembersRows);
  }

  private static boolean remembersRows(Object part) {
    return part instanceof Stateful && !(part instanceof Ledger);
  }

  /** Whether a part would take the coordinates that a step leaves out for a change to zero. */
  private static boolean comparesSteps(Defence defence) {
    return defence.parts().values().stream()
        .filter(SparseRows::remembersRows)
        .anyMatch(part -> !DefenceProperties.has(part.getClass(), Trait.REMEMBERS_ONLY_SUMS));
  }

  SparseRows(SparseCodec codec, TrainerParts parts, Defence defence) {
    RunConfig config = parts.config();
    PluginRegistry registry = parts.registry();
    int dimension = parts.replica().dimension();
    warnOfZeros(codec, parts);
    this.codec = codec;
    this.seed = config.numerics().seed();
    this.whole = new float[dimension];
    this.sent = new float[codec.length(dimension)];
    this.unpacks =
        !codec.sharesMask()
            || remembers(defence)
            || config.preAggregators().stream()
                .anyMatch(
                    spec -> usesPositions(registry.describe(PreAggregator.KIND, spec.name()), spec))
            || needsWholeRows(
                registry.describe(Aggregator.KIND, config.aggregator().name()), config.aggregator())
            || config
                .attack()
                .filter(spec -> needsWholeRows(registry.describe(Attack.KIND, spec.name()), spec))
                .isPresent();
  }

  /** Warns of the run's codec, in the log and in the outcome. */
  public static void warn(TrainerParts parts, String problem) {
    parts.notes().report("%s %s: %s".formatted(Flags.CODEC, parts.config().codec(), problem));
  }

  private static boolean needsWholeRows(PluginDescription plugin, PluginSpec spec) {
    return Stateful.class.isAssignableFrom(plugin.type())
        || usesPositions(plugin, spec)
        // Plugins written before the annotation existed rely on these names
        || plugin.arguments().stream()
            .anyMatch(argument -> argument.name().matches("coordinate|mask"));
  }

  private static boolean usesPositions(PluginDescription plugin, PluginSpec spec) {
    List<Class<?>> provided = PythonNeeds.provided(plugin, spec);
    return plugin.type().isAnnotationPresent(NeedsWholeRows.class)
        || AggregateWatcher.class.isAssignableFrom(plugin.type())
        || provided.contains(KnownModel.class)
        || provided.contains(ServerParameters.class)
        || provided.contains(ParameterRanges.class)
        || provided.contains(TrustedGradient.class);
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
