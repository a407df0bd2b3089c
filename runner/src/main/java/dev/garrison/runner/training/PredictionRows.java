package dev.garrison.runner.training;

import dev.garrison.experiments.inference.internal.Examples;
import dev.garrison.experiments.internal.output.OutputColumn;
import dev.garrison.experiments.internal.output.TableWriter;
import dev.garrison.experiments.schema.Label;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes a row for each prediction: kept cells, the answer, the probabilities, and an image's file.
 * One thread.
 */
final class PredictionRows implements Consumer<Prediction> {
  private final TableWriter out;
  private final Examples examples;
  private final Iterator<String> files;

  /**
   * Writes the header.
   *
   * @param keep columns of the input to copy
   */
  PredictionRows(Label label, Examples examples, List<String> keep, TableWriter out)
      throws IOException {
    this.examples = examples;
    this.out = out;
    files = examples.files().iterator();
    List<String> classes = label instanceof Label.Classes named ? named.names() : List.of();
    List<OutputColumn> own = new ArrayList<>();
    own.add(
        new OutputColumn(
            "prediction", classes.isEmpty() ? OutputColumn.Type.DOUBLE : OutputColumn.Type.TEXT));
    classes.forEach(
        name -> own.add(new OutputColumn("probability_" + name, OutputColumn.Type.FLOAT)));
    if (files.hasNext()) {
      own.add(new OutputColumn("file", OutputColumn.Type.TEXT));
    }
    out.begin(examples.keep(keep), own);
  }

  @Override
  public void accept(Prediction prediction) {
    List<String> cells = new ArrayList<>(examples.nextKept());
    cells.add(prediction.label());
    for (float probability : prediction.probabilities()) {
      cells.add(Float.toString(probability));
    }
    if (files.hasNext()) {
      cells.add(files.next());
    }
    try {
      out.row(cells);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
