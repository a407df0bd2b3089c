package dev.garrison.experiments;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.graph.Traverser;
import com.google.common.math.IntMath;
import com.google.common.primitives.Longs;
import dev.garrison.core.DataShape;
import dev.garrison.core.Reason;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Phrases;
import dev.garrison.experiments.gradients.Edges;
import dev.garrison.experiments.gradients.FiniteDifferences;
import dev.garrison.experiments.traits.WrappedModel;
import dev.garrison.experiments.tuning.GraphSession;
import dev.garrison.experiments.tuning.PlainKernels;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.tensorflow.GraphOperation;
import org.tensorflow.Session;
import org.tensorflow.proto.ConfigProto;

/** Checks the gradient of a user's graph against {@link FiniteDifferences}. Not thread-safe. */
final class UserModelCheck {
  private static final Logger LOG = LogManager.getLogger();

  /** Few examples have few kinks, and are fast. */
  private static final int MAX_EXAMPLES = 4;

  /** Limits the groups of weights that are compared, times the values that one loss computes. */
  private static final long MAX_WORK = 1 << 24;

  private static final int MAX_GROUPS = 64;
  private static final int MAX_NAMED = 5;

  /** Operations with steps, whose gradient is not meant to be the slope of the loss. */
  private static final Pattern STEPPED =
      Pattern.compile("Round|Rint|Floor|FloorDiv|Ceil|Sign|Cast|ArgM..|.*Quant.*");

  /** Operations through which no gradient is meant to pass. */
  private static final ImmutableSet<String> BARRIERS =
      ImmutableSet.of("StopGradient", "Shape", "Size");

  private final ModelGraph model;
  private final DataShape data;
  private final List<Weight> weights;
  private final int[] starts;
  private final List<GraphOperation> operations;
  private final List<String> warnings = new ArrayList<>();

  UserModelCheck(ModelGraph model, DataShape data) {
    this.model = model;
    this.data = data;
    weights = model.model.weights(data);
    starts = IntStream.concat(IntStream.of(0), weights.stream().mapToInt(Weight::size)).toArray();
    Arrays.parallelPrefix(starts, Integer::sum);
    operations = Edges.ancestors(List.of(model.unregularized.loss()));
  }

  /**
   * Returns whether a user's Java code adds operations. Python has differentiated an imported
   * model.
   */
  static boolean isNeeded(ModelGraph model, DataShape data) {
    String bundled = Model.class.getPackageName() + ".";
    return !ExampleIndependence.hasBundledParts(model.model, data)
        && !(WrappedModel.originOf(model.model).getPackageName().startsWith(bundled)
            && model.model.objective(data).getClass().getPackageName().startsWith(bundled));
  }

  /**
   * Returns the warnings, or throws a {@link UserException} that names the weights with a wrong
   * gradient.
   */
  List<String> run(ConfigProto config, IntFunction<Probe> probes, int batchSize) {
    if (model.ignoresLossTerms()) {
      warn(
          "Pass.penalty and Pass.auxiliary are ignored in a ModelWithGradient; add these terms in slope()");
    }
    if (operations.stream().anyMatch(op -> op.type().matches("Variable(V2)?|VarHandleOp"))) {
      warn(
          "a tf.variable is neither trained nor saved; declare it in weights(), and get it from Pass.weight()");
    }
    String failure = "";
    // A graph may be written for the run's batch size alone
    for (int size : ImmutableSet.of(Math.min(MAX_EXAMPLES, batchSize), batchSize)) {
      // A fault of oneDNN's is not the model's, and GradientCheck looks for those
      try (GraphSession plain =
          GraphSession.of(
              PlainKernels.everywhere(model.graph.toGraphDef()),
              graph -> new Session(graph, config))) {
        compare(plain.session(), probes.apply(size));
        return warnings;
      } catch (UserException e) {
        throw e;
      } catch (RuntimeException e) {
        // TensorFlow's exceptions have no common type. If the model is at fault, its first step
        // fails too.
        failure = Reason.of(e).lines().findFirst().orElse("");
      }
    }
    LOG.info("{}: its gradient cannot be checked: {}", model.name(), failure);
    return warnings;
  }

  private void compare(Session session, Probe probe) {
    float[] targets = probe.batch().targets();
    for (int k = 0; data.isClassification() && k < targets.length; k++) {
      // A label out of range is a fault of the data, which the run reports itself
      targets[k] = targets[k] >= 0 && targets[k] < data.classes() ? targets[k] : 0;
    }
    try (BatchTensors batch = new BatchTensors(data, probe.batch().size())) {
      batch.set(probe.batch());
      List<Integer> suspects = List.of();
      // A finding counts only if a second point confirms it
      for (int attempt = 0; attempt == 0 || (attempt == 1 && !suspects.isEmpty()); attempt++) {
        Seed seed = new Seed(attempt);
        float[] point = probe.parametersNear(seed);
        try (LossAtPoint at = new LossAtPoint(model, session, batch, point)) {
          if (!at.isFinite()) {
            LOG.info(
                "{}: its gradient cannot be checked, since its loss is not finite", model.name());
            return;
          }
          float[] gradient = at.gradient();
          FiniteDifferences differences = new FiniteDifferences(at::loss, point, gradient, seed);
          if (attempt == 0) {
            warnOfUselessGradients(gradient);
            suspects = candidates(differences);
          }
          suspects =
              suspects.stream()
                  .filter(k -> differences.contradicts(starts[k], starts[k + 1]))
                  .toList();
        }
      }
      report(suspects);
    }
  }

  /**
   * Returns the weights to compare singly. A large model is first compared in groups, to save time.
   */
  private List<Integer> candidates(FiniteDifferences differences) {
    long work = 1 + model.dimension + MAX_EXAMPLES * model.forwardValues;
    int groups = (int) Longs.constrainToRange(MAX_WORK / work, 2, MAX_GROUPS);
    return Lists.partition(
            indices().toList(),
            Math.max(1, IntMath.divide(weights.size(), groups, RoundingMode.UP)))
        .stream()
        .filter(group ->
            group.size() == 1
                || differences.contradicts(
                    starts[group.get(0)], starts[Iterables.getLast(group) + 1]))
        .flatMap(List::stream)
        .toList();
  }

  private void warnOfUselessGradients(float[] gradient) {
    List<Integer> nonFinite =
        indices().filter(k -> positions(k).anyMatch(i -> !Float.isFinite(gradient[i]))).toList();
    if (!nonFinite.isEmpty()) {
      warn(
          "the gradient of %s is not finite, though the loss is; keep the arguments of sqrt, log, pow and div away from 0"
              .formatted(names(nonFinite)));
    }
    List<Integer> blocked =
        indices()
            .filter(k -> positions(k).allMatch(i -> gradient[i] == 0) && stepAfter(k).isPresent())
            .toList();
    if (!blocked.isEmpty()) {
      warn(
          "no gradient reaches %s through %s; use a smooth function, or write x + stopGradient(f(x) - x)"
              .formatted(names(blocked), stepAfter(blocked.get(0)).orElseThrow()));
    }
  }

  private void report(List<Integer> wrong) {
    if (wrong.isEmpty()) {
      return;
    }
    String finding =
        "the gradient of %s disagrees with differences of the loss; ".formatted(names(wrong));
    if (model.model instanceof ModelWithGradient) {
      warn(finding + "correct slope(), unless that is intended");
    } else if (wrong.stream().allMatch(k -> stepAfter(k).isPresent())) {
      warn(
          finding
              + "check that the steps of %s explain it"
                  .formatted(stepAfter(wrong.get(0)).orElseThrow()));
    } else {
      throw new UserException(
          "%s: %sTensorFlow differentiates an operation between %s and the loss wrongly, so write that part with simpler operations"
              .formatted(model.name(), finding, names(List.of(Iterables.getLast(wrong)))));
    }
  }

  /** Returns the type of an operation with steps between a weight and the loss, if there is one. */
  private Optional<String> stepAfter(int weight) {
    GraphOperation start = (GraphOperation) model.weightTensors.get(weight).op();
    Set<GraphOperation> unstopped =
        ImmutableSet.copyOf(
            Traverser.<GraphOperation>forGraph(
                    op -> BARRIERS.contains(op.type()) ? List.of() : Edges.producers(op))
                .breadthFirst(Iterables.getLast(operations)));
    Set<GraphOperation> after = new HashSet<>(List.of(start));
    for (GraphOperation op : operations) {
      if (unstopped.contains(op)
          && !BARRIERS.contains(op.type())
          && Edges.producers(op).stream().anyMatch(after::contains)) {
        if (STEPPED.matcher(op.type()).matches()) {
          return Optional.of(op.type());
        }
        after.add(op);
      }
    }
    return Optional.empty();
  }

  private Stream<Integer> indices() {
    return IntStream.range(0, weights.size()).boxed();
  }

  private IntStream positions(int weight) {
    return IntStream.range(starts[weight], starts[weight + 1]);
  }

  private String names(List<Integer> indices) {
    return Phrases.firstFew(indices, MAX_NAMED, k -> '"' + weights.get(k).name() + '"');
  }

  private void warn(String text) {
    warnings.add(model.name() + ": " + text);
  }
}
