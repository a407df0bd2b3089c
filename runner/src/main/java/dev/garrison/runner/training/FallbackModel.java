package dev.garrison.runner.training;

import dev.garrison.core.UserException;
import dev.garrison.core.files.FileDigests;
import dev.garrison.core.text.Escape;
import dev.garrison.data.tables.reading.TextlessSchema;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.runner.process.Quietly;
import dev.garrison.runner.stored.FallbackFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.logging.log4j.LogManager;

/**
 * The model that answers for a {@link TrainedModel} where its text or source is missing.
 * Thread-safe.
 */
final class FallbackModel implements AutoCloseable {
  private final TrainedModel model;
  private final FallbackFile file;
  private final TextlessSchema textless;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  private FallbackModel(TrainedModel model, FallbackFile file, Schema full) {
    this.model = model;
    this.file = file;
    textless =
        new TextlessSchema(
            model.schema(),
            model.annotations(),
            TextlessSchema.omittedColumns(full, model.schema(), file.omitsSource()),
            file.takesEmptyRows() && hasSameOutputs(full.label()));
  }

  /** Loads the one in a run's folder or an export, if there is any. */
  static Optional<FallbackModel> load(Path dir, Schema full, boolean trusted) {
    Optional<FallbackFile> file = FallbackFile.read(dir, full);
    if (file.isEmpty()) {
      return Optional.empty();
    }
    Path folder = dir.resolve(FallbackFile.FOLDER);
    TrainedModel model = Quietly.get(() -> ModelFiles.load(folder, trusted));
    if (!(model.schema().inputs() instanceof TableInputs)
        || TextlessSchema.omittedColumns(full, model.schema(), file.get().omitsSource())
            .isEmpty()) {
      model.close();
      throw new UserException(
          "%s: is no model of the table without its %s; restore that folder, or delete it and %s"
              .formatted(
                  folder,
                  file.get().omitsSource() ? "source" : "text",
                  dir.resolve(FileDigests.FILE)));
    }
    return Optional.of(
        new FallbackModel(
            new TrainedModel(model, folder, Optional.empty(), Optional.empty()), file.get(), full));
  }

  /** The short form may take a count for classes in one run, and for a value in the other. */
  boolean hasSameOutputs(Label other) {
    Label own = model.schema().label();
    return own instanceof Label.Value ? other instanceof Label.Value : own.equals(other);
  }

  TrainedModel model() {
    return model;
  }

  TextlessSchema textless() {
    return textless;
  }

  /** Returns the model, and warns the first time. A table's reader gives its own warning. */
  TrainedModel withWarning() {
    if (!hasWarned.getAndSet(true)) {
      LogManager.getLogger().warn("an example {}", Escape.oneLine(textless.lackingClause()));
    }
    return model;
  }

  /** Writes the model into the export of the model with text. */
  void saveIn(Path export) throws IOException {
    model.save(export.resolve(FallbackFile.FOLDER));
    file.write(export);
  }

  @Override
  public void close() {
    model.close();
  }
}
