package dev.garrison.runner.training;

import dev.garrison.core.internal.Escape;
import dev.garrison.experiments.schema.Label;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/** Writes predictions as CSV: the answer, the probabilities, and an image's file. One thread. */
final class PredictionCsv implements Consumer<Prediction> {
  private final Appendable out;
  private final List<String> classes;
  private final Iterator<String> files;
  private final StringBuilder line = new StringBuilder();

  /**
   * Writes the header.
   *
   * @param files one for each example, or none
   */
  PredictionCsv(Label label, List<String> files, Appendable out) throws IOException {
    List<String> names = label instanceof Label.Classes named ? named.names() : List.of();
    this.out = out;
    this.classes = names.stream().map(Escape::csv).toList();
    this.files = files.iterator();
    List<String> header = new ArrayList<>(List.of("prediction"));
    names.forEach(name -> header.add("probability_" + name));
    if (!files.isEmpty()) {
      header.add("file");
    }
    out.append(Escape.csvRow(header)).append('\n');
  }

  @Override
  public void accept(Prediction prediction) {
    line.setLength(0);
    line.append(classes.isEmpty() ? prediction.label() : classes.get((int) prediction.value()));
    for (float probability : prediction.probabilities()) {
      line.append(',').append(probability);
    }
    if (files.hasNext()) {
      line.append(',').append(Escape.csv(files.next()));
    }
    try {
      out.append(line.append('\n'));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
