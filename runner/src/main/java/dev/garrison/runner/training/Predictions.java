package dev.garrison.runner.training;

import dev.garrison.core.Batch;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.core.text.Escape;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.schema.Label;
import dev.garrison.results.scores.Softmax;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What a model says of each test example, as CSV: its number, what is right, and the class with the
 * greatest output, or the value of a regression. Those classes are positions; the example's source,
 * the classes' names and the probabilities follow. One thread.
 */
final class Predictions {
  private final BufferedWriter out;
  private final Label label;
  private final Dataset examples;
  private final List<String> names;

  /** The classes that get a probability: none where each position of a sequence has a row. */
  private final List<String> probable;

  private long row;

  private Predictions(BufferedWriter out, Label label, Dataset examples) {
    this.out = out;
    this.label = label;
    this.examples = examples;
    names = label instanceof Label.Classes classes ? classes.names() : List.of();
    probable = examples.shape().targets() == 1 ? names : List.of();
  }

  private String header() {
    List<String> header = new ArrayList<>(List.of("example", "target", "predicted", "source"));
    if (!names.isEmpty()) {
      header.addAll(List.of("target_name", "predicted_name"));
    }
    probable.forEach(name -> header.add("probability_" + name));
    return Escape.csvRow(header) + "\n";
  }

  /** Replaces a file; it is complete, or what it was. */
  static void write(Path file, Experiment experiment, Replica replica, Parameters model) {
    Path temporary = Durable.temporary(file.toAbsolutePath());
    try {
      Durable.createFolders(temporary.getParent());
      try (BufferedWriter out = Files.newBufferedWriter(temporary)) {
        Predictions all = new Predictions(out, experiment.schema().label(), experiment.test());
        out.write(all.header());
        Replica.OutputListener rows =
            (batch, outputs) -> UncheckedIo.run(() -> all.add(batch, outputs));
        replica.evaluate(model, experiment.test(), experiment.evalBatchSize(), rows);
      }
      Durable.publish(temporary, file.toAbsolutePath());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      UncheckedIo.run(() -> Files.deleteIfExists(temporary));
    }
  }

  private void add(Batch batch, float[] outputs) throws IOException {
    float[] targets = batch.targets();
    int width = outputs.length / targets.length;
    for (int i = 0; i < targets.length; i++) {
      String source = examples.source((int) (row / examples.shape().targets())).orElse("");
      out.write(row++ + ",");
      out.write(
          label instanceof Label.Value value
              ? Prediction.inUnits(targets[i], value.scaling())
                  + ","
                  + Prediction.inUnits(outputs[i * width], value.scaling())
              : (int) targets[i] + "," + Softmax.likeliest(outputs, i * width, width));
      out.write("," + Escape.csv(source));
      if (!names.isEmpty()) {
        addClasses((int) targets[i], outputs, i * width);
      }
      out.write('\n');
    }
  }

  private void addClasses(int target, float[] logits, int from) throws IOException {
    int best = Softmax.likeliest(logits, from, names.size());
    out.write("," + Escape.csvRow(List.of(names.get(target), names.get(best))));
    float[] probabilities = new float[probable.size()];
    Softmax.of(logits, from, probabilities);
    for (float probability : probabilities) {
      out.write("," + probability);
    }
  }
}
