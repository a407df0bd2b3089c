package dev.garrison.runner.trainers.parts;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.NotEnoughProposalsException;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleCalls;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.Weights;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.Stateful;
import dev.garrison.core.UserException;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.tensors.NamedTensors;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.List;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A model's running averages, as batch normalization has them. Workers report those of their
 * batches. A rule aggregates the reports of a step, so that f Byzantine workers cannot poison them,
 * and each running average moves towards the result. One thread.
 *
 * <p>Like Adam's moments, the averages do not remember what they began with: after t steps with
 * decay ρ, a report counts 1 − ρ of 1 − ρ^t. Otherwise evaluations of short runs would be
 * meaningless.
 */
public final class ModelState implements TypedStateful {
  private static final Logger LOG = LogManager.getLogger();
  private static final String OPTION = Flags.STATE_AGGREGATOR.name();
  private static final String UPDATES = "updates";
  private static final String RULE = "rule";

  /** So many updates that ρ^t is 0, and few enough to be counted on exactly in a float. */
  private static final long SETTLED = 1 << 20;

  private final Aggregator rule;
  private final double decay;
  private final float[] averages;
  private final float[] aggregate;
  private final boolean isFixed;
  private long updates;

  /**
   * @param rule for rows of length s
   * @param first the first running averages, length s
   * @param decay ρ, in [0, 1)
   */
  public ModelState(Aggregator rule, float[] first, double decay) {
    this(rule, first, decay, false);
  }

  private ModelState(Aggregator rule, float[] first, double decay, boolean isFixed) {
    this.isFixed = isFixed;
    this.rule = rule;
    this.decay = decay;
    this.averages = first.clone();
    this.aggregate = new float[first.length];
  }

  /**
   * Those of a server; empty if the model has none. They decay once for each local step. The
   * workers' weights also apply to their reports, if the rule takes weights.
   *
   * @param cohort of a step's reports
   * @throws UserException if {@code --state-aggregator} is wrong or has no effect
   */
  public static Optional<ModelState> of(TrainerParts parts, Cohort cohort, Weights weights) {
    RunConfig config = parts.sending();
    Replica replica = parts.replica();
    if (replica.stateSize() == 0) {
      if (parts.experiment().model() instanceof NamedTensors model && model.hasFrozenMarks()) {
        if (config.isGiven(Flags.STATE_AGGREGATOR)) {
          // A mistake in the rule shows now, not when the tensors become state
          of(parts, cohort, weights, new float[0]);
        }
      } else if (config.isGiven(Flags.STATE_AGGREGATOR)) {
        throw UserException.option(
            OPTION,
            "the model has no running averages, as those with batch normalization have; leave it"
                + " out");
      }
      return Optional.empty();
    }
    return Optional.of(of(parts, cohort, weights, replica.initialState()));
  }

  /** The same with given first values. */
  public static ModelState of(TrainerParts parts, Cohort cohort, Weights weights, float[] first) {
    RunConfig config = parts.sending();
    PluginSpec spec = config.stateAggregator();
    RuleContext context = RunRules.context(parts.registry(), config, cohort);
    Aggregator rule = RunRules.inOption(OPTION, () -> rule(config, spec, context));
    if (!weights.isEqual()) {
      try {
        if (RunRules.asks(parts.registry(), spec, Weights.class)) {
          rule = rule(config, spec, context.with(Weights.class, weights));
        } else {
          LOG.warn("the running averages ignore --weights: --{} {} takes none", OPTION, spec);
        }
      } catch (UserException e) {
        LOG.warn("the running averages ignore --weights: --{} {}", OPTION, e.getMessage());
      }
    }
    double decay = StrictMath.pow(parts.replica().stateDecay(), config.rounds().batches());
    // Private sites only echo the averages, so any change would be a liar's
    return new ModelState(rule, first, decay, config.isPrivate());
  }

  /** Builds the rule for the reports. */
  public static Aggregator rule(RunConfig config, PluginSpec spec, RuleContext context) {
    // An alias is the same run, so it must draw the same numbers
    String name = context.get(PluginRegistry.class).describe(Aggregator.KIND, spec.name()).name();
    Seed seed = config.numerics().seed().derive("rule beside " + name);
    return RunRules.rule(config, spec, context.with(Seed.class, seed), List.of());
  }

  /** The averages themselves: not to be modified. */
  float[] values() {
    return averages;
  }

  /** Takes over the averages of a trained model, which reports then change at the usual rate. */
  public void startFrom(float[] trained) {
    System.arraycopy(trained, 0, averages, 0, averages.length);
    updates = SETTLED;
  }

  /** A model with its running averages. Closing the result closes {@code parameters}. */
  public Parameters join(Parameters parameters) {
    return parameters.withState(Parameters.copyOf(averages));
  }

  /** Takes in the reports of one step. Changes nothing if there are too few for the rule. */
  public void update(long step, List<WorkerResult> answers) {
    List<WorkerResult> reports =
        answers.stream().filter(answer -> answer.averages().length == averages.length).toList();
    if (!reports.isEmpty()) {
      update(
          new Proposals(
              step,
              reports.stream().mapToInt(WorkerResult::worker).toArray(),
              reports.stream().map(WorkerResult::averages).toArray(float[][]::new)));
    }
  }

  /** The same for reports of length s. */
  public void update(Proposals reports) {
    if (isFixed) {
      return;
    }
    try {
      RuleCalls.aggregate(rule, reports, aggregate);
    } catch (NotEnoughProposalsException e) {
      return;
    }
    updates++;
    double share = (1 - decay) / (1 - StrictMath.pow(decay, (double) updates));
    for (int i = 0; i < averages.length; i++) {
      averages[i] = (float) (averages[i] + share * (aggregate[i] - (double) averages[i]));
    }
  }

  @Override
  public State save() {
    return new State()
        .putVector(Checkpoint.AVERAGES, averages.clone())
        .putValue(UPDATES, updates)
        .putAll(RULE, State.of(rule));
  }

  @Override
  public void load(State state) {
    float[] saved = state.vectors().get(Checkpoint.AVERAGES);
    if (saved == null || saved.length != averages.length) {
      throw new IllegalArgumentException("the model's running averages are missing or others");
    }
    updates = state.value(UPDATES, Long.class);
    System.arraycopy(saved, 0, averages, 0, saved.length);
    state.under(RULE).loadInto(rule);
  }

  @Override
  public void forget(int worker) {
    if (rule instanceof Stateful stateful) {
      stateful.forget(worker);
    }
  }
}
