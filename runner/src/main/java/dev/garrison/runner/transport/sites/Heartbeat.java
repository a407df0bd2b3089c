package dev.garrison.runner.transport.sites;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import dev.garrison.core.Reason;
import dev.garrison.core.files.Durable;
import dev.garrison.results.records.RunStatus;
import dev.garrison.results.records.RunStatus.State;
import dev.garrison.sites.server.Attendance;
import dev.garrison.sites.server.SitePool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Writes a server's {@link RunStatus} every second, in a thread of its own. Any thread. */
final class Heartbeat {
  private static final Logger LOG = LogManager.getLogger();

  private final Path file;
  private final SitePool pool;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          new ThreadFactoryBuilder().setNameFormat("sites-heartbeat").setDaemon(true).build());
  private State state = State.WAITING;
  private String reason = "";
  private Instant since = now();
  private Instant progress = since;
  private long step = -1;
  private boolean failing;

  Heartbeat(Path dir, SitePool pool) {
    this.file = dir.resolve(RunStatus.FILE);
    this.pool = pool;
    write();
    var unused = thread.scheduleWithFixedDelay(this::beat, 1, 1, TimeUnit.SECONDS);
  }

  private static Instant now() {
    return Instant.now().truncatedTo(ChronoUnit.SECONDS);
  }

  /** Writes a new state at once. Nothing is written after one that ends the run. */
  synchronized void enter(State next, String why) {
    if (!state.isAlive()) {
      return;
    }
    state = next;
    reason = why;
    since = now();
    progress = since;
    write();
    if (!next.isAlive()) {
      thread.shutdown();
    }
  }

  private synchronized void beat() {
    if (state.isAlive()) {
      write();
    }
  }

  private void write() {
    Attendance sites = pool.attendance();
    if (sites.step() != step) {
      step = sites.step();
      progress = now();
    }
    try {
      Durable.write(
          file, new RunStatus(state, since, now(), progress, sites, pool.notes(), reason).toJson());
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.warn("garrison watch will take this server for dead: {}", Reason.withFile(e));
      }
      failing = true;
    }
  }
}
