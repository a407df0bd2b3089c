package dev.garrison.runner.training;

import dev.garrison.core.UserException;
import dev.garrison.core.internal.Escape;
import dev.garrison.experiments.inference.internal.Examples;
import dev.garrison.experiments.schema.Label;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes predictions as CSV: kept cells, the answer, the probabilities, and an image's file. One
 * thread.
 */
final class PredictionCsv implements Consumer<Prediction> {
  private final Appendable out;
  private final Examples examples;
  private final List<String> classes;
  private final Iterator<String> files;
  private final StringBuilder line = new StringBuilder();

  /**
   * Writes the header.
   *
   * @param keep columns of the input to copy
   */
  PredictionCsv(Label label, Examples examples, List<String> keep, Appendable out)
      throws IOException {
    this.examples = examples;
    List<String> files = examples.files();
    List<String> names = label instanceof Label.Classes named ? named.names() : List.of();
    this.out = out;
    this.classes = names.stream().map(Escape::csv).toList();
    this.files = files.iterator();
    List<String> header = new ArrayList<>(List.of("prediction"));
    names.forEach(name -> header.add("probability_" + name));
    if (!files.isEmpty()) {
      header.add("file");
    }
    List<String> kept = examples.keep(keep);
    for (String name : kept) {
      if (header.contains(name)) {
        throw UserException.option(
            "keep", name, "the output has a column of that name; rename it in the input");
      }
    }
    header.addAll(0, kept);
    out.append(Escape.csvRow(header)).append('\n');
  }

  @Override
  public void accept(Prediction prediction) {
    line.setLength(0);
    examples.nextKept().forEach(cell -> line.append(Escape.csv(cell)).append(','));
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
