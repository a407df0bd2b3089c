package dev.garrison.spark;

/** A mistake of the user's, in one line. */
final class Refusal extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  Refusal(String message) {
    super(message);
  }

  /** Prints the line and returns the exit status. */
  int report() {
    System.err.println("error: " + getMessage());
    return 2;
  }
}
