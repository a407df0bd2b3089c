package dev.garrison.runner.provenance;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.TrustedGradient;
import dev.garrison.aggregators.python.PythonNeeds;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.OneDnn;
import dev.garrison.runner.config.Arrivals;
import dev.garrison.runner.config.AttackerData;
import dev.garrison.runner.config.Placement;
import dev.garrison.runner.config.ReproducibilityOptions;
import dev.garrison.runner.config.Rounds;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.WorkerRoles;
import dev.garrison.runner.options.Abilities;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.PluginTree;
import dev.garrison.runner.options.ResolvedOptions;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.trainers.Trainer;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Writes what the options declare for a run's identity. */
record RunIdentity(PluginRegistry registry, RunConfig config, Optional<String> initialWeights) {
  /** The order that stored identities have. Other keys follow as they are declared. */
  private static final ImmutableList<String> FIRST_KEYS =
      ImmutableList.copyOf(
          Splitter.onPattern("\\s")
              .split(
                  """
                  experiment aggregator pre-aggregators optimizer codec learning-rate attack assignment
                  state-aggregator audit exclude-after trainer nb-workers nb-decl-byz-workers
                  byzantine-ids local-attack local-attack-ids trusted-workers trusted-examples
                  local-steps local-learning-rate participation round-f buffer max-staleness
                  staleness-power pace weights weight-cap seed worker-momentum worker-clip
                  worker-threads sites batch-size onednn l1-regularize l2-regularize gpu init-from\
                  """));

  JsonObject toJson() {
    ResolvedOptions run = resolved();
    JsonObject identity = new JsonObject();
    for (RunOption<?> option :
        Flags.all().sorted(Comparator.comparingInt(RunIdentity::place)).toList()) {
      option.recordedValue(run).ifPresent(value -> identity.add(option.key(), json(option, value)));
    }
    Flags.all().forEach(option -> option.addTo(identity, config.options()));
    return identity;
  }

  private static int place(RunOption<?> option) {
    int place = FIRST_KEYS.indexOf(option.key());
    return place < 0 ? FIRST_KEYS.size() : place;
  }

  private JsonElement json(RunOption<?> option, Object value) {
    return switch (value) {
      case PluginSpec spec -> new PluginTree(registry).toJson(option.name(), spec);
      case Collection<?> several -> {
        JsonArray array = new JsonArray();
        several.forEach(item -> array.add(json(option, item)));
        yield array;
      }
      case Number number -> new JsonPrimitive(number);
      case Boolean truth -> new JsonPrimitive(truth);
      default -> new JsonPrimitive(value.toString());
    };
  }

  /** Copies are recorded with their holders, which a run without an attack names nowhere else. */
  private String recorded(AttackerData data) {
    return data == AttackerData.COPIED
        ? data.word() + " to " + config.data().copying()
        : data.word();
  }

  /** The values that the configuration decides, often from several options or the seed. */
  private ResolvedOptions resolved() {
    WorkerRoles roles = config.population();
    Rounds rounds = config.rounds();
    ReproducibilityOptions numerics = config.numerics();
    float momentum = config.withOptimizersMomentum(registry).momentum().beta();
    PluginDescription rule = registry.describe(Aggregator.KIND, config.aggregator().name());
    PluginDescription trainer = registry.describe(Trainer.KIND, config.trainer().name());
    boolean trusts =
        PythonNeeds.provided(rule, config.aggregator()).contains(TrustedGradient.class);
    boolean anew = config.placement() == Placement.ANEW;
    Object byzantine = anew ? roles.byzantine().size() + " anew" : roles.byzantine();
    Optional<Integer> drawn = Optional.of(rounds.participants()).filter(m -> m < roles.workers());
    int worstCase = Math.min(roles.declared(), rounds.participants());

    return new ResolvedOptions(config.options(), Abilities.of(Flags.TRAINER, trainer))
        .with(Flags.EXPERIMENT, Optional.of(config.experiment()))
        .with(Flags.AGGREGATOR, Optional.of(config.aggregator()))
        .with(Flags.PRE_AGGREGATORS, Optional.of(config.preAggregators()))
        .with(Flags.LEARNING_RATE, Optional.of(config.learningRate()))
        .with(Flags.OPTIMIZER, Optional.of(config.optimizer()))
        .with(Flags.CODEC, Optional.of(config.codec()))
        .with(Flags.NB_WORKERS, Optional.of(roles.workers()))
        .with(Flags.NB_DECL_BYZ_WORKERS, Optional.of(roles.declared()))
        .with(Flags.SEED, Optional.of(numerics.seed().value()))
        .with(Flags.ATTACK, config.attack())
        .with(Flags.BYZANTINE_IDS, Optional.of(byzantine))
        .with(Flags.ATTACKER_DATA, config.data().attackers().map(this::recorded))
        .with(Flags.LOCAL_ATTACK, config.localAttack())
        .with(Flags.LOCAL_ATTACK_IDS, config.localAttack().map(attack -> roles.local()))
        .with(Flags.TRUSTED_WORKERS, Optional.of(roles.trusted()))
        .with(Flags.TRUSTED_EXAMPLES, Optional.of(numerics.trustedExamples()).filter(m -> trusts))
        .with(Flags.PARTICIPATION, drawn)
        .with(Flags.ROUND_F, drawn.map(m -> rounds.declared()).filter(f -> f < worstCase))
        .with(Flags.BUFFER, config.arrivals().map(Arrivals::buffer))
        .with(Flags.PACE, config.arrivals().map(some -> some.paces().units().toString()))
        .with(Flags.WORKER_MOMENTUM, Optional.of(momentum))
        .with(Flags.WORKER_CLIP, Optional.of(numerics.workerClip()).filter(norm -> norm > 0))
        .with(Flags.L1_REGULARIZE, Optional.of(numerics.l1()))
        .with(Flags.L2_REGULARIZE, Optional.of(numerics.l2()))
        .with(
            Flags.ONEDNN, Optional.of(numerics.oneDnn()).filter(kernels -> kernels != OneDnn.AUTO))
        .with(HostFlags.USE_GPU, Optional.of(config.behaviour().gpu()))
        .with(HostFlags.INIT_FROM, initialWeights);
  }
}
