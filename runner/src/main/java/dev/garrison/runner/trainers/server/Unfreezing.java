package dev.garrison.runner.trainers.server;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Weights;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.pools.TensorSites;
import dev.garrison.core.text.Escape;
import dev.garrison.experiments.tensors.NamedTensors;
import dev.garrison.experiments.traits.KeptTensor;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.ModelState;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Turns the tensors that a model's file marks as frozen into state, once more than f sites and most
 * of a step's have changed them. One of those is then honest, so liars alone cannot cause it. The
 * parameters keep their layout, so the optimizer and the defence go on as they were. One thread.
 */
final class Unfreezing {
  private static final Logger LOG = LogManager.getLogger();
  private static final int MOST_NAMED = 3;

  private final TrainerParts run;
  private final ServerComponents parts;
  private final ServerState saved;
  private final TensorSites sites;
  private final Set<String> named = new HashSet<>();
  private NamedTensors model;

  private Unfreezing(
      TrainerParts run,
      ServerComponents parts,
      ServerState saved,
      TensorSites sites,
      NamedTensors model) {
    this.run = run;
    this.parts = parts;
    this.saved = saved;
    this.sites = sites;
    this.model = model;
  }

  /** Empty unless sites train named tensors. */
  static Optional<Unfreezing> of(TrainerParts run, ServerComponents parts, ServerState saved) {
    return parts.pool instanceof TensorSites sites
            && parts.experiment.model() instanceof NamedTensors model
        ? Optional.of(new Unfreezing(run, parts, saved, sites, model))
        : Optional.empty();
  }

  /** Follows a stored model, whose state is longer if it was unfrozen. */
  void restore(long step, int stateSize) {
    if (stateSize > model.stateSize() && unfrozen().stateSize() == stateSize) {
      warn(
          "the stored model's frozen tensors were trained, so the run goes on as under marks:false");
      unfreeze(step);
    }
  }

  /**
   * Returns the new state if a step's sites unfreeze the model. Otherwise names those that tried.
   */
  Optional<ModelState> consider(long step, StepResults round) {
    Set<Integer> answered = Set.copyOf(Lists.transform(round.answers(), WorkerResult::worker));
    Map<Integer, List<String>> changes = Maps.filterKeys(sites.changedFrozen(), answered::contains);
    int needed = 1 + Math.max(run.config().population().declared(), answered.size() / 2);
    Optional<String> obstacle = obstacle(changes.values(), needed);
    if (obstacle.isEmpty()) {
      warn(
          "step %d: %d of %d sites changed frozen tensors, so the run goes on as under marks:false: those tensors travel, and a liar can influence them"
              .formatted(step, changes.size(), answered.size()));
      unfreeze(step);
      return parts.state;
    }
    changes.forEach((seat, names) -> {
      String site = parts.pool.place(seat);
      if (named.add(site + obstacle.get())) {
        warn(
            "%s changed frozen tensors (%s%s), which stay as they are, since %s"
                .formatted(
                    site,
                    String.join(", ", Iterables.limit(names, MOST_NAMED)),
                    names.size() > MOST_NAMED ? " and more" : "",
                    obstacle.get()));
      }
    });
    return Optional.empty();
  }

  private Optional<String> obstacle(Collection<List<String>> changes, int needed) {
    RunConfig config = run.config();
    if (changes.size() < needed) {
      return Optional.of("too few sites did");
    } else if (config.isPrivate()) {
      return Optional.of("--privacy would not cover them");
    } else if (!model.hasFrozenMarks() || config.experiment().args().containsKey("marks")) {
      return Optional.of("the arguments of --experiment freeze them");
    }
    Set<String> staying = Set.copyOf(Lists.transform(unfrozen().kept(), KeptTensor::name));
    if (changes.stream().filter(names -> !staying.containsAll(names)).count() < needed) {
      return Optional.of(
          "frozen:LAYERS names them, or their values are too many or too large to travel");
    }
    // Three copies for each seat, and those of the rule and the checkpoints
    long bytes = Float.BYTES * (3L * config.population().workers() + 5) * unfrozen().stateSize();
    return bytes > Runtime.getRuntime().maxMemory()
        ? Optional.of("the server lacks the memory for them; raise -Xmx in GARRISON_JAVA_OPTS")
        : Optional.empty();
  }

  private NamedTensors unfrozen() {
    return (NamedTensors) model.unfrozen().orElse(model);
  }

  private void unfreeze(long step) {
    float[] before =
        parts.state.map(some -> some.state().get(Checkpoint.AVERAGES)).orElse(new float[0]);
    Cohort cohort = new Cohort(parts.rounds.participants(), parts.rounds.declared());
    ModelState state =
        ModelState.of(run, cohort, Weights.equal(), unfrozen().stateAfter(model, before));
    model = unfrozen();
    parts.state = Optional.of(state);
    saved.add(Checkpoint.MODEL_STATE, state);
    sites.replaceModel(model, parts.experiment.train().shape(), step);
  }

  private void warn(String line) {
    LOG.warn(Escape.oneLine(line));
    run.notes().warn(line);
  }
}
