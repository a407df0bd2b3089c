package dev.garrison.runner.training;

import dev.garrison.core.UserException;
import dev.garrison.core.files.FileDigests;
import dev.garrison.experiments.ModelExport;
import dev.garrison.experiments.inference.InferenceGraph;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.results.votes.EnsembleFile;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.weights.StoredModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;

/** Writes the export of a stored run, from nothing but its folder. */
public final class RunExport {
  private RunExport() {}

  /**
   * Writes the latest or the kept model, or all models of an ensemble.
   *
   * @param trusted whether the model may do more than compute
   * @throws UserException if the run has no model, or the new folder exists
   */
  public static void write(Path run, Path dir, boolean trusted) {
    if (Files.exists(dir, LinkOption.NOFOLLOW_LINKS)) {
      throw new UserException(dir + ": already exists; name a new folder");
    }
    SavedRun.find(run)
        .flatMap(Degradation::of)
        .ifPresent(found -> LogManager.getLogger().warn("{}: {}", run, found.why()));
    if (EnsembleFile.isIn(run)) {
      ModelExport.publish(dir, draft -> writeEnsemble(run, draft, trusted));
      return;
    }
    try (TrainedModel model = trusted ? TrainedModel.loadTrusted(run) : TrainedModel.load(run)) {
      model.save(dir);
    }
  }

  private static void writeEnsemble(Path run, Path draft, boolean trusted) throws IOException {
    EnsembleFile file = EnsembleFile.read(run);
    SchemaAnnotations annotations = SchemaAnnotations.read(run.resolve(Schema.FILE_NAME));
    List<Optional<StoredModel>> models = StoredModel.readEnsemble(run, file.schemas().size());
    for (int id = 0; id < models.size(); id++) {
      if (models.get(id).isEmpty()) {
        continue;
      }
      StoredModel stored = models.get(id).get();
      InferenceGraph graph = stored.graph().orElseThrow();
      if (!trusted) {
        graph.checkSafe();
      }
      Schema schema = file.schemas().get(id);
      try (TrainedModel model =
          new TrainedModel(
              schema, annotations, graph.withRaw(schema, annotations), stored.values())) {
        model.markBalanced(stored.isBalanced()).save(EnsembleFile.exportOf(draft, id));
      }
    }
    file.write(draft);
    FileDigests.recordAll(draft);
  }
}
