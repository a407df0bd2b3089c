package dev.garrison.core.process;

/** A full collection stops all threads, so Garrison asks for one only in the JVM of a command. */
public final class GarbageCollection {
  private GarbageCollection() {}

  /** Collects garbage unless Garrison is a library in a user's JVM, and returns whether it did. */
  public static boolean inOwnJvm() {
    // bin/launch sets it
    boolean own = System.getProperty("garrison.home") != null;
    if (own) {
      System.gc();
    }
    return own;
  }
}
