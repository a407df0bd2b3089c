package dev.garrison.deploy.task;

import dev.garrison.core.cli.Arguments;
import dev.garrison.runner.cli.Request;
import java.io.Closeable;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Does the work of rank 0 within another program, which saves a JVM. That program starts the
 * runner, and then calls {@link #get} several times a second. Not thread-safe.
 */
public final class EmbeddedRank implements Supplier<byte[]>, Closeable {
  private final TaskRequest task;
  private final Rendezvous meeting;
  private final long start = System.nanoTime();
  private boolean gathered;

  /** Takes the command line and the variables that rank 0 would get. */
  public EmbeddedRank(List<String> args, Map<String, String> variables) {
    task = request(args, variables);
    meeting =
        new Rendezvous(
            task.meeting().orElseThrow(),
            task.cluster().job(TaskRequest.WORKERS).size(),
            variables.get("GARRISON_HOST"));
  }

  /** Returns the command line of that rank's runner. */
  public static List<String> runnerArguments(List<String> args, Map<String, String> variables) {
    return request(args, variables).runner();
  }

  private static TaskRequest request(List<String> args, Map<String, String> variables) {
    return TaskRequest.read(
        Arguments.parse(
            Request.options().addOptions(TaskRequest.OPTIONS.options()),
            args.toArray(String[]::new)),
        variables);
  }

  /**
   * Admits new nodes, and returns what to write to the runner's standard input now. That is empty,
   * except for the credentials once the nodes have gathered. So the runner starts up beside the
   * nodes, and still waits for them.
   */
  @Override
  public byte[] get() {
    meeting.beat();
    if (gathered
        || (meeting.missing() > 0 && System.nanoTime() - start < ServerTask.GATHERING.toNanos())) {
      return new byte[0];
    }
    gathered = true;
    return meeting.server().toBytes();
  }

  /** Removes the folder in which the ranks meet. */
  @Override
  public void close() {
    meeting.close();
  }
}
