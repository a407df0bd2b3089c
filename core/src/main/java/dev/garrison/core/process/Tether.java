package dev.garrison.core.process;

import java.io.IOException;

/** Ends a child that does not watch its standard input, however this process ends. Any thread. */
public final class Tether {
  /** The kernel closes the pipe that this reads, even after SIGKILL. */
  private static final String WATCH = "trap '' INT HUP QUIT USR1 USR2; read -r line; kill \"$1\"";

  private Tether() {}

  /** Starts a program, which gets SIGTERM if this process ends before it. */
  public static Process start(ProcessBuilder program) throws IOException {
    Process child = program.start();
    try {
      Process watcher =
          new ProcessBuilder("/bin/sh", "-c", WATCH, "tether", Long.toString(child.pid())).start();
      var unused = child.onExit().thenRun(watcher::destroyForcibly);
    } catch (IOException e) {
      child.destroy();
      throw e;
    }
    return child;
  }
}
