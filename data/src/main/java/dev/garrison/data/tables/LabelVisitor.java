package dev.garrison.data.tables;

import dev.garrison.data.output.KeptCell;
import java.util.List;

/** Receives the label of each example of a prediction's input. */
@FunctionalInterface
public interface LabelVisitor {
  /**
   * Takes one example.
   *
   * @param kept a table's kept cells, or an image's file
   * @param label the class's number or the value; NaN if it is missing, invalid or an unknown class
   * @param text the label as it is written; empty if the example has none
   */
  void accept(List<KeptCell> kept, double label, String text);
}
