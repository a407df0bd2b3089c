package dev.garrison.aggregators.python;

import dev.garrison.aggregators.Proposals;
import java.io.IOException;

/** Receives the numbers that {@code notes.py} sends before a call's result. */
public final class PythonNotes {
  /** The word before each note. Python expects no reply. */
  public static final String REQUEST = "note";

  private PythonNotes() {}

  /** Reads one note, and records it for the step of these proposals. */
  public static void receive(PythonConnection python, Proposals proposals) throws IOException {
    String name = python.readText();
    for (int worker : python.readInts()) {
      proposals.noteSink().add(name, worker, Double.longBitsToDouble(python.readLong()));
    }
  }
}
