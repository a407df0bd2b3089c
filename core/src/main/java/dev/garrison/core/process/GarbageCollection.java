package dev.garrison.core.process;

/** A full collection stops all threads, so Garrison asks for one only in the JVM of a command. */
public final class GarbageCollection {
  /** The option that marks a JVM as started by Garrison, as {@code bin/launch} does. */
  public static final String OWN_JVM = "-Dgarrison.own-jvm=true";

  private GarbageCollection() {}

  /** Whether Garrison has started this JVM, and is not a library in a user's. */
  public static boolean isOwnJvm() {
    return Boolean.getBoolean("garrison.own-jvm");
  }

  /** Collects garbage unless Garrison is a library in a user's JVM, and returns whether it did. */
  public static boolean inOwnJvm() {
    boolean own = isOwnJvm();
    if (own) {
      System.gc();
    }
    return own;
  }
}
