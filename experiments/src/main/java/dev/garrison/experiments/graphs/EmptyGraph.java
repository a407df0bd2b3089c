package dev.garrison.experiments.graphs;

import java.text.DecimalFormatSymbols;
import java.util.Locale;
import org.tensorflow.Graph;

/** Implements {@code Graphs.empty()}, also for the packages that its own depends on. */
public final class EmptyGraph {
  private EmptyGraph() {}

  /** A graph without nodes, which the caller closes. */
  public static Graph create() {
    Locale locale = Locale.getDefault(Locale.Category.FORMAT);
    if (DecimalFormatSymbols.getInstance(locale).getZeroDigit() != '0') {
      Locale.setDefault(
          Locale.Category.FORMAT,
          new Locale.Builder().setLocale(locale).setUnicodeLocaleKeyword("nu", "latn").build());
    }
    TensorAllocator.initialize();
    return new Graph();
  }
}
