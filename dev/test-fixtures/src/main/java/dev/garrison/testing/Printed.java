package dev.garrison.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** Keeps what this process prints, in place of printing it, until this is closed. */
public final class Printed implements AutoCloseable {
  private final PrintStream realOut = System.out;
  private final PrintStream realErr = System.err;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  /** Begins at once. */
  public Printed() {
    System.setOut(new PrintStream(out, true, UTF_8));
    System.setErr(new PrintStream(err, true, UTF_8));
  }

  /** Standard output so far. */
  public String out() {
    return out.toString(UTF_8);
  }

  /** Standard error so far. */
  public String err() {
    return err.toString(UTF_8);
  }

  /** Forgets what was printed so far. */
  public void reset() {
    out.reset();
    err.reset();
  }

  @Override
  public void close() {
    System.setOut(realOut);
    System.setErr(realErr);
  }
}
