package dev.garrison.spark;

import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/** Holds what an executor needs of a model, and loads it there once. Thread-safe. */
final class ModelBytes implements Serializable {
  private static final long serialVersionUID = 1L;

  private final String schema;
  private final byte[] graph;
  private byte[] weights;
  private transient Function<byte[], Function<byte[], double[]>> loaded;

  ModelBytes(FittedRun run) {
    schema = run.text("schema.json");
    graph = run.files().get("model.pb");
  }

  /** Reads the weights from the run's checkpoint, unless that is done. The driver calls it. */
  synchronized void readWeights(Installation programs, FittedRun run) throws IOException {
    if (weights != null) {
      return;
    }
    Path folder = Folders.create("model-");
    try {
      run.writeTo(folder);
      Path file = folder.resolve("weights");
      Child child =
          Child.run(
              programs.command(
                  "dev.garrison.deploy.spark.WeightsMain", folder.toString(), file.toString()),
              programs::forward);
      if (child.status() == 2) {
        throw new Refusal(
            child.outcome().replaceFirst("^error: ", "").replace(folder.toString(), "the model"));
      } else if (child.status() != 0) {
        throw new IOException(
            "reading the model ended with status " + child.status() + " " + child.outcome());
      }
      weights = Files.readAllBytes(file);
    } finally {
      Folders.delete(folder);
    }
  }

  /** Begins a table with this header, as {@link Library#model} describes it. */
  synchronized Function<byte[], double[]> open(Installation programs, byte[] header) {
    if (loaded == null) {
      loaded = programs.library().model(schema, graph, weights);
    }
    return loaded.apply(header);
  }
}
