package dev.garrison.spark;

import java.io.IOException;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.spark.api.plugin.DriverPlugin;
import org.apache.spark.api.plugin.ExecutorPlugin;
import org.apache.spark.api.plugin.PluginContext;
import org.apache.spark.api.plugin.SparkPlugin;

/**
 * Carries public keys, certificates and addresses between tasks and the driver, over Spark's own
 * authenticated connections. Spark creates one on the driver and on each executor.
 */
public final class Relay implements SparkPlugin {
  /** Begins every token, so that a search finds one that has leaked. */
  private static final String TOKEN = "garrison-token-";

  // Spark offers no other way from an application's code to its plugin
  private static final AtomicReference<PluginContext> EXECUTOR = new AtomicReference<>();
  private static final AtomicReference<Desk> DRIVER = new AtomicReference<>();

  /**
   * A task's own data, which Spark gives to its executor alone. The token proves the slot, so that
   * one hostile executor cannot ask for all certificates.
   */
  record Ticket(int node, String token) implements Serializable {
    @Override
    public String toString() {
      return "node " + node;
    }
  }

  /** What a task sends. */
  @SuppressWarnings("ArrayRecordComponent")
  record Post(Ticket ticket, long attempt, String[] texts) implements Serializable {}

  /** The driver's end. Any thread. */
  static final class Desk {
    private final Meeting meeting;
    private final long[] latest;
    private final List<Ticket> tickets;
    private boolean closed;

    Desk(Meeting meeting, int nodes) {
      this.meeting = meeting;
      this.latest = new long[nodes];
      this.tickets =
          IntStream.range(0, nodes)
              .mapToObj(node -> new Ticket(node, TOKEN + UUID.randomUUID()))
              .toList();
    }

    List<Ticket> tickets() {
      return tickets;
    }

    /**
     * No texts tell a task to end: the run is over, or Spark has started the task again elsewhere.
     */
    synchronized String[] answer(Post post) throws IOException {
      int node = tickets.indexOf(post.ticket());
      if (closed || node < 0 || post.attempt() < latest[node]) {
        return new String[0];
      }
      latest[node] = post.attempt();
      meeting.write(Meeting.fromNode(node), post.texts());
      return meeting.read(Meeting.toNode(node));
    }

    synchronized void close() {
      closed = true;
    }
  }

  /** On the driver, before the first task. */
  static void open(Desk desk) {
    DRIVER.set(desk);
  }

  /** In a task. */
  static PluginContext executor() {
    return EXECUTOR.get();
  }

  @Override
  public DriverPlugin driverPlugin() {
    return new DriverPlugin() {
      @Override
      public Object receive(Object message) throws IOException {
        return DRIVER.get().answer((Post) message);
      }
    };
  }

  @Override
  public ExecutorPlugin executorPlugin() {
    return new ExecutorPlugin() {
      @Override
      public void init(PluginContext context, Map<String, String> settings) {
        EXECUTOR.set(context);
      }
    };
  }
}
