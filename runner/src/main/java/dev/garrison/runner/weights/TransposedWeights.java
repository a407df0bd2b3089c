package dev.garrison.runner.weights;

import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.JvmModel;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.ModelExport;
import dev.garrison.experiments.ModelWithGradient;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.inference.InferenceGraph;
import dev.garrison.experiments.traits.Graphless;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.tensorflow.proto.AttrValue;

/**
 * Finds square kernels that two models store in opposite orders, which their shapes cannot show.
 */
public final class TransposedWeights {
  private TransposedWeights() {}

  /** Refuses to resume the run in a folder with a model that would read its kernels transposed. */
  public static void checkResume(Path dir, Experiment experiment) {
    Path file = dir.resolve(StoredModel.GRAPH);
    if (Files.exists(file) && hasSquareKernel(experiment)) {
      InferenceGraph stored = InferenceGraph.parse(UncheckedIo.get(() -> Files.readAllBytes(file)));
      check("checkpoint-dir", dir, Optional.of(stored), experiment);
    }
  }

  /**
   * Refuses such weights. Runs of version 0.1 have no graph, and no bundled model of theirs
   * transposes.
   */
  static void check(
      String option, Path dir, Optional<InferenceGraph> stored, Experiment experiment) {
    if (!hasSquareKernel(experiment)) {
      return;
    }
    Model model = experiment.model();
    DataShape data = experiment.train().shape();
    List<Weight> weights = model.weights(data);
    InferenceGraph own = InferenceGraph.parse(ModelExport.graph(model, data));
    for (int k = 0; k < weights.size(); k++) {
      Set<Boolean> here = transpositions(own, k);
      Set<Boolean> there = stored.isPresent() ? transpositions(stored.get(), k) : Set.of();
      boolean opposite =
          stored.isEmpty()
              ? model instanceof JvmModel
              : !here.isEmpty() && !there.isEmpty() && Collections.disjoint(here, there);
      if (opposite && isSquare(weights.get(k))) {
        throw UserException.option(
                option,
                dir,
                "its model stores %s transposed to this run's, as jvm-logistic does to logistic"
                    .formatted(weights.get(k).name()))
            .withRemedy("choose the same model");
      }
    }
  }

  private static boolean hasSquareKernel(Experiment experiment) {
    Model model = experiment.model();
    return !(model instanceof Graphless || model instanceof ModelWithGradient)
        && model.weights(experiment.train().shape()).stream().anyMatch(TransposedWeights::isSquare);
  }

  private static boolean isSquare(Weight weight) {
    List<Integer> shape = weight.shape();
    return shape.size() == 2 && shape.get(0) > 1 && shape.get(0).equals(shape.get(1));
  }

  /** Returns whether the matrix products with a variable as their kernel transpose it. */
  private static Set<Boolean> transpositions(InferenceGraph graph, int variable) {
    if (variable >= graph.variables().size()) {
      return Set.of();
    }
    String name = graph.variables().get(variable).name();
    return graph.graph().getNodeList().stream()
        .filter(node ->
            node.getOp().equals("MatMul")
                && node.getInputCount() > 1
                && node.getInput(1).equals(name))
        .map(node -> node.getAttrOrDefault("transpose_b", AttrValue.getDefaultInstance()).getB())
        .collect(Collectors.toSet());
  }
}
