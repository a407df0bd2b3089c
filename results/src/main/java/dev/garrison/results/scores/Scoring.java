package dev.garrison.results.scores;

import com.google.common.base.Suppliers;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ModelWithGradient;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.results.votes.Ensemble;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Scores the models of one experiment, in one pass over the examples. Any thread. */
public final class Scoring {
  private final Experiment experiment;
  private final Replica replica;
  private final int batchSize;
  private final Optional<Ensemble> ensemble;
  private final Supplier<List<String>> names;
  private final Supplier<ClassShares> shares;

  /**
   * The scores on several sets of examples.
   *
   * @param each in the order of the sets
   * @param pooled on all their examples together
   */
  public record Parts(List<Scores> each, Scores pooled) {}

  /** Uses the experiment's batch size. The replica is closed by its creator. */
  public Scoring(Experiment experiment, Replica replica) {
    this(experiment, replica, experiment.evalBatchSize(), Optional.empty());
  }

  /**
   * Scores the vote if there is an ensemble, whose packed models then take the place of a model.
   */
  public Scoring(
      Experiment experiment, Replica replica, int batchSize, Optional<Ensemble> ensemble) {
    this.ensemble = ensemble;
    this.experiment = experiment;
    this.replica = replica;
    this.batchSize = batchSize;
    names = Suppliers.memoize(() -> classNames(experiment));
    shares = Suppliers.memoize(() -> ClassShares.known(experiment));
  }

  /** An experiment without a schema of its own may still have named its classes in its data. */
  static List<String> classNames(Experiment experiment) {
    DataShape shape = experiment.test().shape();
    List<String> known =
        experiment.schema().label() instanceof Label.Classes classes
                && !classes.equals(Label.of(shape))
            ? classes.names()
            : experiment.test().fingerprint().classNames();
    return IntStream.range(0, shape.classes())
        .mapToObj(k -> k < known.size() ? known.get(k) : Integer.toString(k))
        .toList();
  }

  /** Scores a model on examples of the experiment's shape. */
  public Scores of(Parameters model, Dataset examples) {
    return of(model, replica.scoredExamples(examples), (batch, outputs) -> {}, false);
  }

  /** Also shows the outputs to a listener, which needs a model that has outputs. */
  public Scores of(Parameters model, Dataset examples, Replica.OutputListener listener) {
    return of(model, examples, listener, true);
  }

  private Scores of(
      Parameters model, Dataset examples, Replica.OutputListener listener, boolean listens) {
    Scores standard = standard(model, examples, listener, listens);
    // A user's function may raise an error at the outputs of a ruined model
    return Double.isFinite(standard.evaluation().loss())
        ? standard.with(replica.ownScores(model, examples))
        : standard;
  }

  private Scores standard(
      Parameters model, Dataset examples, Replica.OutputListener listener, boolean listens) {
    if (!answersEachExample()) {
      return withoutOutputs(
          List.of(examples),
          listens
              ? replica.evaluate(model, examples, batchSize, listener)
              : replica.evaluate(model, examples, batchSize));
    }
    Tally tally = tally(examples.size());
    Replica.OutputListener both =
        (batch, outputs) -> {
          listener.accept(batch, outputs);
          tally.add(batch.targets(), outputs);
        };
    return ensemble
        .map(models -> models.ballots(model, examples).score(both))
        .map(vote -> tally.scores(vote.evaluation()).with(vote.certified()))
        .orElseGet(() -> tally.scores(replica.evaluate(model, examples, batchSize, both)))
        .inGroups(groups(examples));
  }

  private static long groups(Dataset examples) {
    return examples.splitKey(0).isEmpty()
        ? examples.size()
        : IntStream.range(0, examples.size())
            .mapToLong(index -> examples.splitKey(index).orElse(index))
            .distinct()
            .count();
  }

  /** The same with a model for each set. */
  public Parts ofParts(List<Parameters> models, List<Dataset> sets) {
    int size = sets.stream().mapToInt(Dataset::size).sum();
    Tally all = tally(size);
    List<Scores> each = new ArrayList<>();
    int targets = experiment.test().shape().targets();
    double loss = 0;
    double correct = 0;
    for (Dataset set : sets) {
      Scores one =
          of(
              models.get(each.size()),
              set,
              (batch, outputs) -> all.add(batch.targets(), outputs),
              false);
      each.add(one.withoutDiagnostics());
      loss += one.evaluation().loss() * set.size();
      // A whole count, so that a tie with the constant answer stays a tie
      correct += Math.rint(one.value(Metric.ACCURACY).orElse(Double.NaN) * set.size() * targets);
    }
    Evaluation pooled =
        new Evaluation(
            loss / size,
            Double.isNaN(correct)
                ? OptionalDouble.empty()
                : OptionalDouble.of(correct / size / targets));
    return new Parts(
        each,
        answersEachExample()
            ? all.scores(pooled).inGroups(each.stream().mapToLong(Scores::groups).sum())
            : withoutOutputs(sets, pooled));
  }

  /** A text model has no class per example, and an imported model may give only its loss. */
  private boolean answersEachExample() {
    return experiment.test().shape().targets() == 1
        && !ModelWithGradient.lacksOutputs(experiment.model());
  }

  private Scores withoutOutputs(List<Dataset> sets, Evaluation evaluation) {
    ScoresBuilder scores =
        new ScoresBuilder(sets.stream().mapToLong(Dataset::size).sum()).evaluation(evaluation);
    scores.commonest(ClassShares.of(sets), names.get());
    return scores.build();
  }

  private Tally tally(int size) {
    if (experiment.test().shape().isClassification()) {
      return new ClassTally(names.get(), shares.get().positive(), size);
    }
    return new ValueTally(
        experiment.schema().label() instanceof Label.Value value ? value.scaling() : Scaling.NONE,
        size);
  }
}
