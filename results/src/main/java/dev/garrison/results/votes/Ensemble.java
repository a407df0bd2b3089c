package dev.garrison.results.votes;

import dev.garrison.core.files.FileDigests;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ModelExport;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.ProbabilityNote;
import dev.garrison.experiments.Replica;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/**
 * Evaluates and exports the {@link PackedModels} of a run. Any thread.
 *
 * @param workers by id
 * @param replica closed by its creator
 * @param condition the {@code CertificateCondition}, if it has one
 */
public record Ensemble(
    List<WorkerExperiment> workers, Replica replica, int f, Optional<String> condition) {
  /** Lets every model answer some examples of the run's experiment. */
  public Ballots ballots(Parameters packed, Dataset examples) {
    double[][] votes = new double[examples.size()][workers.size()];
    Arrays.stream(votes).forEach(row -> Arrays.fill(row, Double.NaN));
    int width = Math.max(1, examples.shape().classes());
    eachModel(
        packed,
        (model, id) -> {
          WorkerExperiment own = workers.get(id);
          Iterator<double[]> rows = Arrays.asList(votes).iterator();
          replica.evaluate(
              model,
              own.scaled(examples),
              own.evalBatchSize(),
              (batch, outputs) -> {
                for (int from = 0; from < outputs.length; from += width) {
                  rows.next()[id] = Ballots.vote(own.schema().label(), outputs, from);
                }
              });
        });
    return new Ballots(
        votes, examples, workers.get(0).shared().schema().label(), workers.size(), f);
  }

  /** Visits the models that have not failed, with their workers' ids. */
  private void eachModel(Parameters packed, ObjIntConsumer<Parameters> action) {
    for (int id = 0; id < workers.size(); id++) {
      Optional<float[]> values = PackedModels.read(packed, id, workers.size());
      if (values.isPresent()) {
        try (Parameters model = model(values.get())) {
          action.accept(model, id);
        }
      }
    }
  }

  /** The first model that has not failed; closed by the caller. */
  public Parameters first(Parameters packed) {
    return model(
        IntStream.range(0, workers.size())
            .mapToObj(id -> PackedModels.read(packed, id, workers.size()))
            .flatMap(Optional::stream)
            .findFirst()
            .orElseThrow());
  }

  private Parameters model(float[] values) {
    int dimension = replica.dimension();
    Parameters parameters = Parameters.copyOf(Arrays.copyOf(values, dimension));
    return values.length == dimension
        ? parameters
        : parameters.withState(
            Parameters.copyOf(Arrays.copyOfRange(values, dimension, values.length)));
  }

  /** What a folder needs beside the models. */
  public EnsembleFile file() {
    return new EnsembleFile(
        f,
        workers.stream().map(WorkerExperiment::schema).toList(),
        condition,
        workers.get(0).annotations().sourceColumn());
  }

  /** Writes a new folder with an export for each model that has not failed. */
  public void export(Path dir, Parameters packed, Optional<ProbabilityNote> note) {
    ModelExport.publish(
        dir,
        draft -> {
          eachModel(
              packed,
              (model, id) ->
                  ModelExport.savedModel(
                      EnsembleFile.exportOf(draft, id), workers.get(id), model, note));
          file().write(draft);
          FileDigests.recordAll(draft);
        });
  }
}
