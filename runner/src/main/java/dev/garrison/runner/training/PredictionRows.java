package dev.garrison.runner.training;

import dev.garrison.core.files.UncheckedIo;
import dev.garrison.data.output.KeptColumn;
import dev.garrison.data.output.OutputColumn;
import dev.garrison.data.output.TableWriter;
import dev.garrison.experiments.inference.Examples;
import dev.garrison.experiments.schema.Label;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes a row for each prediction: kept cells, the answer, the probabilities, and an image's file.
 * Several targets get a column each, and no probabilities. One thread.
 */
final class PredictionRows implements Consumer<Prediction> {
  private final TableWriter out;
  private final Examples examples;
  private final Iterator<String> files;
  private final List<String> classes;
  private final List<KeptColumn> kept;
  private boolean begun;

  /**
   * @param keep columns of the input to copy
   */
  PredictionRows(Label label, Examples examples, List<String> keep, TableWriter out) {
    this.examples = examples;
    this.out = out;
    files = examples.files().iterator();
    classes = label instanceof Label.Classes named ? named.names() : List.of();
    kept = examples.keep(keep);
  }

  /** Writes the header once. Only the first prediction tells the number of targets. */
  private void begin(int targets) {
    if (begun) {
      return;
    }
    begun = true;
    List<OutputColumn> own = new ArrayList<>();
    for (int k = 0; k < targets; k++) {
      own.add(
          new OutputColumn(
              targets == 1 ? "prediction" : "prediction_" + k,
              classes.isEmpty() ? OutputColumn.Type.DOUBLE : OutputColumn.Type.TEXT));
    }
    if (targets == 1) {
      classes.forEach(
          name -> own.add(new OutputColumn("probability_" + name, OutputColumn.Type.FLOAT)));
    }
    if (files.hasNext()) {
      own.add(new OutputColumn("file", OutputColumn.Type.TEXT));
    }
    UncheckedIo.run(() -> out.begin(kept, own));
  }

  /** Gives a table without rows its header. */
  void finish() {
    begin(1);
  }

  @Override
  public void accept(Prediction prediction) {
    List<Prediction> targets = prediction.targets();
    begin(targets.size());
    List<String> cells = new ArrayList<>();
    targets.forEach(target -> cells.add(target.label()));
    if (targets.size() == 1) {
      for (float probability : prediction.probabilities()) {
        cells.add(Float.toString(probability));
      }
    }
    if (files.hasNext()) {
      cells.add(files.next());
    }
    UncheckedIo.run(() -> out.row(examples.nextKept(), cells));
  }
}
