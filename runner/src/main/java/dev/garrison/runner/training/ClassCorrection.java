package dev.garrison.runner.training;

import com.google.common.collect.ImmutableSet;
import dev.garrison.cluster.Assignment;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.ProbabilityNote;
import dev.garrison.experiments.calibration.BiasShift;
import dev.garrison.experiments.calibration.OutputBias;
import dev.garrison.experiments.calibration.PriorShift;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.partitions.ClassGroups;
import dev.garrison.experiments.partitions.Classes;
import dev.garrison.experiments.partitions.Dirichlet;
import dev.garrison.experiments.partitions.Iid;
import dev.garrison.experiments.partitions.OverlappingClasses;
import dev.garrison.experiments.partitions.PytorchHalves;
import dev.garrison.experiments.partitions.PytorchIid;
import dev.garrison.experiments.partitions.Similarity;
import dev.garrison.experiments.partitions.Sorted;
import dev.garrison.experiments.sites.ClassCounts;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.experiments.validation.ServerValidation;
import dev.garrison.results.votes.PackedModels;
import dev.garrison.runner.config.Balancing;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.ClassBalance;
import dev.garrison.runner.transport.sites.SiteTransport;
import dev.garrison.runner.weights.StoredShift;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Decides how a run undoes {@code --class-weights soft} or {@code balanced-training}. Training
 * never sees the shift, which is added to each model that is scored, exported or delivered. Not
 * thread-safe.
 */
final class ClassCorrection {
  /**
   * The partitions that simulate workers. Under any other, a worker may stand for a supplier who
   * lies.
   */
  private static final ImmutableSet<Class<?>> DEALING =
      ImmutableSet.of(
          Iid.class,
          Dirichlet.class,
          Sorted.class,
          Similarity.class,
          Classes.class,
          ClassGroups.class,
          OverlappingClasses.class,
          PytorchIid.class,
          PytorchHalves.class);

  private static final String TOPIC = "probabilities";

  private final boolean balances;
  private final Optional<SiteShares> sites;
  private BiasShift shift;

  private ClassCorrection(boolean balances, BiasShift shift, Optional<SiteShares> sites) {
    this.balances = balances;
    this.shift = shift;
    this.sites = sites;
  }

  private static ClassCorrection uncorrected(boolean balances) {
    return new ClassCorrection(balances, BiasShift.NONE, Optional.empty());
  }

  /** Returns the current shift, which is empty if the run undoes nothing, or cannot. */
  BiasShift shift() {
    return shift;
  }

  /** Returns what the run's exports say of their probabilities. */
  Optional<ProbabilityNote> note() {
    return balances && shift.isEmpty() ? Optional.of(ProbabilityNote.BALANCED) : Optional.empty();
  }

  /** Takes the stored shift, which holds until the sites have told their counts again. */
  void restore(Checkpoint checkpoint) {
    if (sites.isPresent()) {
      shift = StoredShift.in(checkpoint);
    }
  }

  /** Follows the sites that have joined so far. Returns whether that has changed the shift. */
  boolean update() {
    BiasShift before = shift;
    sites.ifPresent(shares -> shift = shares.shift(before));
    return !shift.equals(before);
  }

  /** Finds a run's correction, and describes it in the run's notes. */
  static ClassCorrection of(TrainerParts parts, Trainer trainer) {
    if (!parts.config().balancing().isUndone()) {
      return uncorrected(ClassBalance.inModel(parts));
    }
    Optional<OutputBias> bias = OutputBias.find(parts.experiment(), parts.replica());
    if (bias.isEmpty()) {
      String warning =
          "the probabilities stay balanced, like those of equally common classes: undoing that needs logits that end in a trained bias, and the cross-entropy; change the model, or give --class-weights none";
      parts.notes().reportUntilResume(warning);
      return uncorrected(true);
    } else if (parts.ensemble().isPresent()) {
      return ofEnsemble(parts, trainer, bias.get());
    } else if (parts.experiment() instanceof Federated sites) {
      return ofServer(parts, sites, bias.get());
    }
    List<int[]> counts =
        trainer.assignments().byWorker().values().stream().map(own -> counts(parts, own)).toList();
    int liars = isDealt(parts) ? 0 : parts.config().population().declared();
    return corrected(
        parts,
        bias.get().shift(parts.config().balancing().priorShift(counts, liars)),
        "corrected to the class shares of the workers' training examples");
  }

  /** Prefers the server's own examples, which spares the sites telling their class counts. */
  private static ClassCorrection ofServer(TrainerParts parts, Federated sites, OutputBias bias) {
    String description =
        "each site fits its own output bias for its home's model; the scored and exported model is corrected to the class shares of ";
    Optional<Dataset> validation = ServerValidation.of(sites);
    Optional<Dataset> trusted = validation.or(() -> sites.serverData().map(Split::train));
    if (trusted.isEmpty()) {
      parts.notes().put(TOPIC, description + "the sites' training examples");
      SiteShares shares = SiteShares.of(parts, sites, bias);
      return new ClassCorrection(true, shares.shift(BiasShift.NONE), Optional.of(shares));
    }
    return corrected(
        parts,
        bias.shift(PriorShift.ofSample(ClassCounts.of(trusted.get()).toArray())),
        description + (validation.isPresent() ? "--validation-data" : "--test-data"));
  }

  /**
   * Shifts each model by its own worker's counts alone, since any others would void the
   * certificate.
   */
  private static ClassCorrection ofEnsemble(TrainerParts parts, Trainer trainer, OutputBias bias) {
    if (isDealt(parts) && parts.experiment().train().shape().classes() > 2) {
      // Of two classes, the vote follows the median worker's shares. Among more, shares that a
      // partition has skewed only scatter the votes
      parts
          .notes()
          .put(
              TOPIC,
              "the models stay balanced, since none may use another worker's class counts, and its own are those of the partition; --class-weights none turns balancing off");
      return uncorrected(true);
    }
    int values = parts.replica().dimension() + parts.replica().stateSize();
    Map<Integer, List<Float>> byStart = new HashMap<>();
    trainer
        .assignments()
        .byWorker()
        .forEach((id, own) -> {
          OutputBias packed =
              new OutputBias(PackedModels.start(id, values) + bias.start(), bias.size());
          byStart.putAll(
              packed
                  .shift(parts.config().balancing().priorShift(List.of(counts(parts, own)), 0))
                  .byStart());
        });
    return corrected(
        parts,
        new BiasShift(byStart),
        "each model is corrected to the class shares of its own worker");
  }

  private static ClassCorrection corrected(
      TrainerParts parts, BiasShift shift, String description) {
    parts.notes().put(TOPIC, description);
    return new ClassCorrection(true, shift, Optional.empty());
  }

  private static int[] counts(TrainerParts parts, Assignment worker) {
    return new ClassCounts(parts.experiment().train(), IntStream.of(worker.shard())).toArray();
  }

  /**
   * Returns whether the run itself deals one data set out, so that no worker supplies its counts.
   */
  private static boolean isDealt(TrainerParts parts) {
    return parts.experiment().train().access() != ExampleAccess.STREAMED
        && !parts.config().isFederated()
        && parts.experiment().train().rowSources().isEmpty()
        && isDealt(
            PluginSpec.parse(
                parts.config().experiment().args().getOrDefault(Flags.PARTITION.name(), "iid")));
  }

  private static boolean isDealt(PluginSpec partition) {
    String inner = partition.args().get("of");
    return inner == null
        ? DEALING.stream().anyMatch(partition::isOneOf)
        : isDealt(PluginSpec.parse(inner));
  }

  /**
   * Undoes a federation's class balancing by the class counts that its sites claim.
   *
   * @param claims of each seat's holder; empty for one that has not returned since a resume
   * @param liars the number of sites whose claims may be false
   */
  private record SiteShares(
      Supplier<List<Optional<int[]>>> claims,
      OutputBias bias,
      int classes,
      int liars,
      Balancing balancing) {

    /** Counts the examples of rehearsed sites, and has real ones tell their counts as they join. */
    static SiteShares of(TrainerParts parts, Federated sites, OutputBias bias) {
      int classes = sites.schema().shape().classes();
      int liars = parts.config().population().declared();
      Balancing balancing = parts.config().balancing();
      if (parts.transport() instanceof SiteTransport real) {
        real.requireClassCounts();
        return new SiteShares(real::classCounts, bias, classes, liars, balancing);
      }
      List<Optional<int[]>> counts =
          sites.rehearsed().stream()
              .map(site -> Optional.of(ClassCounts.of(site.train()).toArray()))
              .toList();
      return new SiteShares(() -> counts, bias, classes, liars, balancing);
    }

    /**
     * Returns the shift to the claimed shares, or the earlier one while a site has not returned.
     */
    BiasShift shift(BiasShift earlier) {
      List<Optional<int[]>> all = claims.get();
      List<int[]> counts = all.stream().flatMap(Optional::stream).filter(this::isPossible).toList();
      if (counts.isEmpty() || (!earlier.isEmpty() && all.stream().anyMatch(Optional::isEmpty))) {
        return earlier;
      }
      return bias.shift(balancing.priorShift(counts, liars));
    }

    private boolean isPossible(int[] counts) {
      return counts.length == classes && IntStream.of(counts).allMatch(count -> count >= 0);
    }
  }
}
