package dev.garrison.deploy.task;

import dev.garrison.cluster.dial.ThisHost;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.deploy.RunnerProcess;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Rank 0: admits the nodes, and runs the runner as a child. One thread. */
record ServerTask(TaskRequest task, StopSignal stop) {
  private static final Logger LOG = LogManager.getLogger();
  private static final Duration BEAT = Duration.ofMillis(250);

  /**
   * After this the runner starts without the missing nodes, and waits for them as in any cluster.
   */
  static final Duration GATHERING = Duration.ofSeconds(30);

  /** As a shell reports SIGTERM. */
  static final int TERMINATED = 143;

  /** Done, a mistake, diverged: another server would end in the same way. */
  private static final Set<Integer> FINAL = Set.of(0, 2, 3);

  /** Returns the exit status. */
  int run() throws IOException, InterruptedException {
    if (task.meeting().isEmpty()) {
      return reported(train(task.mountedCredentials(), Optional.empty()), stop);
    }
    try (Rendezvous meeting =
        new Rendezvous(
            task.meeting().get(),
            task.cluster().job(TaskRequest.WORKERS).size(),
            ThisHost.name())) {
      gather(meeting);
      int status =
          stop.isAsked()
              ? TERMINATED
              : reported(
                  train(
                      task.isInsecure() ? Optional.empty() : Optional.of(meeting.server()),
                      Optional.of(meeting)),
                  stop);
      if (task.replaceable() && !FINAL.contains(status)) {
        meeting.keep();
      }
      return status;
    }
  }

  /**
   * The status for the engine, which would take the 0 of a run without a length for a complete job.
   */
  static int reported(int status, StopSignal stop) {
    if (status != 0 || !stop.isAsked()) {
      return status;
    }
    LOG.info("stopped by a signal: the status is 143, so that the job does not look complete");
    return TERMINATED;
  }

  private void gather(Rendezvous meeting) throws InterruptedException {
    long start = System.nanoTime();
    do {
      meeting.beat();
      if (System.nanoTime() - start > GATHERING.toNanos()) {
        LOG.warn(
            "nodes that are not there yet: {}; has the engine started them, and do they see {}?",
            meeting.missing(),
            task.meeting().orElseThrow());
        return;
      }
    } while (meeting.missing() > 0 && !stop.await(BEAT.toMillis()));
  }

  private int train(Optional<Credentials> own, Optional<Rendezvous> meeting)
      throws IOException, InterruptedException {
    try (RunnerProcess runner = RunnerProcess.apart(task.runner(), own)) {
      while (!runner.awaitEnd(BEAT)) {
        if (stop.isAsked()) {
          // No signal: the engine may have sent it one, and a second ends it at once
          runner.endInput();
        }
        meeting.ifPresent(Rendezvous::beat);
      }
      return runner.ended().join();
    }
  }
}
