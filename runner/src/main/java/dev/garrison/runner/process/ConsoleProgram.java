package dev.garrison.runner.process;

import dev.garrison.core.cli.Program;
import dev.garrison.core.process.GarbageCollection;
import dev.garrison.core.process.HeapWatch;

/**
 * The base of every class with a main method. Java initializes it before that class, so the log's
 * format is selected before any logger exists.
 */
public abstract class ConsoleProgram {
  static {
    ConsoleLog.select();
    if (GarbageCollection.isOwnJvm()) {
      HeapWatch.start();
    }
  }

  /** A program has no instances. */
  protected ConsoleProgram() {}

  /** Runs a program on the user's terminal, and ends the process with its status. */
  protected static <E extends Exception> void exit(Program.Body<E> program) throws E {
    Terminal.writeToItDirectly();
    System.exit(Program.<E>run(program));
  }
}
