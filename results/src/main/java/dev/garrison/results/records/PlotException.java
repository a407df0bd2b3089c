package dev.garrison.results.records;

/** A plot could not be drawn or written; the run's numbers are not affected. */
public final class PlotException extends Exception {
  private static final long serialVersionUID = 1L;

  PlotException(String message, Throwable cause) {
    super(message, cause);
  }
}
