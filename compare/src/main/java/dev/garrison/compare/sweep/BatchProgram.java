package dev.garrison.compare.sweep;

import dev.garrison.runner.trainers.StopSignal;

/** A program of another module that {@code sweep batch} can run. It is found as a service. */
public interface BatchProgram {
  /** Returns the word that names the program in a batch's file. */
  String name();

  /** Runs the program in this process, and returns its exit status. */
  int run(StopSignal stop, String[] args);
}
