package dev.garrison.spark;

import java.io.IOException;
import java.io.Serializable;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.spark.api.plugin.DriverPlugin;
import org.apache.spark.api.plugin.ExecutorPlugin;
import org.apache.spark.api.plugin.PluginContext;
import org.apache.spark.api.plugin.SparkPlugin;

/**
 * Carries public keys, certificates and addresses between tasks and the driver, over Spark's own
 * authenticated connections. Spark creates one on the driver and on each executor.
 */
public final class Relay implements SparkPlugin {
  // Spark offers no other way from an application's code to its plugin
  private static final AtomicReference<PluginContext> EXECUTOR = new AtomicReference<>();
  private static final AtomicReference<Desk> DRIVER = new AtomicReference<>();

  /** What a task sends. */
  @SuppressWarnings("ArrayRecordComponent")
  record Post(int node, long attempt, String[] texts) implements Serializable {}

  /** The driver's end. Any thread. */
  static final class Desk {
    private final Meeting meeting;
    private final long[] latest;
    private boolean closed;

    Desk(Meeting meeting, int nodes) {
      this.meeting = meeting;
      this.latest = new long[nodes];
    }

    /**
     * No texts tell a task to end: the run is over, or Spark has started the task again elsewhere.
     */
    synchronized String[] answer(Post post) throws IOException {
      if (closed || post.attempt() < latest[post.node()]) {
        return new String[0];
      }
      latest[post.node()] = post.attempt();
      meeting.write(Meeting.fromNode(post.node()), post.texts());
      return meeting.read(Meeting.toNode(post.node()));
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
