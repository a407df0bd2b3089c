package dev.garrison.deploy.remote;

import dev.garrison.deploy.launchers.Launcher;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Starts one node, and restarts it when it ends, until the cluster is taken down. {@link #run}
 * blocks its thread.
 */
final class NodeSupervisor implements Runnable, NodeConnection.Listener {
  private static final long LONG_ENOUGH_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long MOST_SECONDS = 60;

  /** What all nodes of a deployment share. */
  record Common(
      Launcher launcher,
      Distribution distribution,
      Progress progress,
      ScheduledExecutorService clock,
      ConnectionLimiter gates,
      Duration patience,
      boolean restarts) {}

  private final Node node;
  private final Bootstrap bootstrap;
  private final Common common;
  private final CompletableFuture<Boolean> settled = new CompletableFuture<>();
  private final CompletableFuture<Void> gone = new CompletableFuture<>();
  private final CountDownLatch ending = new CountDownLatch(1);
  private ConnectionLimiter.Turn turn;
  private Optional<NodeConnection> session = Optional.empty();
  private boolean up;
  private long upSince;
  private volatile boolean done;
  private volatile Optional<String> result = Optional.empty();
  private String told = "";

  NodeSupervisor(Node node, Bootstrap bootstrap, Common common) {
    this.node = node;
    this.bootstrap = bootstrap;
    this.common = common;
  }

  Node node() {
    return node;
  }

  /** Completes when the first start has succeeded or failed, with whether the node came up. */
  CompletableFuture<Boolean> settled() {
    return settled;
  }

  /** Completes when the node has ended and will not be restarted. */
  CompletableFuture<Void> gone() {
    return gone;
  }

  @Override
  public void run() {
    try {
      long begun = System.nanoTime();
      long pause = 0;
      while (true) {
        Diagnosis end = once();
        if (isEnding()) {
          return;
        }
        if (done) {
          tell(result.isPresent() ? "done" : "failed: " + end);
          return;
        }
        boolean cameUp = up;
        up = false;
        boolean stable = cameUp && System.nanoTime() - upSince > LONG_ENOUGH_NANOS;
        pause = stable ? 1 : Math.min(Math.max(1, 2 * pause), MOST_SECONDS);
        if (!settled.isDone()) {
          long waited = System.nanoTime() - begun + TimeUnit.SECONDS.toNanos(pause);
          if (!end.passing() || waited > common.patience().toNanos()) {
            tell("failed: " + end);
            return;
          }
          tell(end.reason() + "; trying again in " + pause + " s");
        } else if (!common.restarts()) {
          tell("ended: " + end);
          return;
        } else {
          tell(cameUp ? "ended: " + end + "; starting it again" : "still down: " + end);
        }
        if (ending.await(pause, TimeUnit.SECONDS)) {
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      settled.complete(false);
      gone.complete(null);
    }
  }

  /** Ends the node gracefully, or cuts its connection if it never came up; it is not restarted. */
  void end() {
    Optional<NodeConnection> current;
    synchronized (this) {
      ending.countDown();
      current = session;
    }
    current.ifPresent(settled.getNow(false) ? NodeConnection::end : NodeConnection::cut);
  }

  /** Ends the connection at once if it is still there. */
  void kill() {
    Optional<NodeConnection> current;
    synchronized (this) {
      current = session;
    }
    current.ifPresent(NodeConnection::kill);
  }

  @Override
  public void sending(long bytes) {
    String size = bytes < 1 << 20 ? (bytes >> 10) + " KiB" : (bytes >> 20) + " MiB";
    common.progress().state(node, "sending the distribution, " + size);
  }

  @Override
  public void starting() {
    turn.over();
    if (!settled.isDone()) {
      common.progress().state(node, "starting");
    }
  }

  @Override
  public void up() {
    up = true;
    upSince = System.nanoTime();
    tell("up");
    settled.complete(true);
  }

  @Override
  public void done(Optional<String> how) {
    result = how;
    done = true;
  }

  /** What the node has said that came of its work; empty while there is nothing. */
  Optional<String> result() {
    return result;
  }

  @Override
  public void said(String line) {
    common.progress().said(node, line);
  }

  private Diagnosis once() throws InterruptedException {
    turn = common.gates().enter(node.address().getHost());
    try {
      NodeConnection opened;
      synchronized (this) {
        if (isEnding()) {
          return Diagnosis.lasting("");
        }
        if (told.isEmpty()) {
          tell("connecting");
        }
        opened =
            new NodeConnection(
                node, common.launcher(), common.distribution(), this, common.clock());
        session = Optional.of(opened);
      }
      return opened.run(bootstrap);
    } catch (IOException e) {
      return Diagnosis.lasting(String.valueOf(e.getMessage()));
    } finally {
      turn.over();
    }
  }

  private boolean isEnding() {
    return ending.getCount() == 0;
  }

  /** Reports the state if it has changed. */
  private void tell(String state) {
    if (!state.equals(told)) {
      common.progress().state(node, state);
    }
    told = state;
  }
}
