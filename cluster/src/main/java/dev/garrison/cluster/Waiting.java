package dev.garrison.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A wait that may be long. It logs its reason after ten seconds, then less and less often, and
 * gives up after an optional time limit. One thread at a time.
 */
public final class Waiting {
  private static final Logger LOG = LogManager.getLogger();
  private static final long SECOND = 1_000_000_000;
  private static final long FIRST = 10 * SECOND;
  private static final long LONGEST_PAUSE = 1800 * SECOND;

  private static final Duration IN_A_JOB = Duration.ofMinutes(10);

  /** An engine sets one of these variables. */
  private static final List<String> JOB =
      List.of(
          "SLURM_JOB_ID",
          "PBS_JOBID",
          "LSB_JOBID",
          "OAR_JOB_ID",
          "OMPI_COMM_WORLD_RANK",
          "PMI_RANK",
          "GARRISON_RANK",
          "TF_CONFIG");

  private final Optional<Duration> most;
  private final LongSupplier nanos;
  private boolean jobsLimit;
  private long begin;
  private long next = FIRST;

  /**
   * Starts the wait.
   *
   * @param most when to give up; empty for never
   */
  public Waiting(Optional<Duration> most) {
    this(most, System::nanoTime);
  }

  Waiting(Optional<Duration> most, LongSupplier nanos) {
    this.most = most;
    this.nanos = nanos;
    this.begin = nanos.getAsLong();
  }

  /**
   * Starts the wait for a cluster's first contact. Nobody watches a scheduler's job, so there it
   * ends after ten minutes unless {@code most} says otherwise.
   */
  public static Waiting forCluster(Optional<Duration> most) {
    return forCluster(most, System.getenv(), System::nanoTime);
  }

  static Waiting forCluster(
      Optional<Duration> most, Map<String, String> environment, LongSupplier nanos) {
    boolean job = most.isEmpty() && JOB.stream().anyMatch(environment::containsKey);
    Waiting waiting = new Waiting(job ? Optional.of(IN_A_JOB) : most, nanos);
    waiting.jobsLimit = job;
    return waiting;
  }

  /**
   * Starts another wait of the same kind. It is logged only if it becomes longer than those before.
   */
  public void beginAgain() {
    begin = nanos.getAsLong();
  }

  /**
   * Logs or gives up if it is time to; to be called regularly during the wait.
   *
   * @param what the reason for the wait and its progress, like {@code waiting for nodes: 2 of 3 are
   *     ready}
   * @throws UncheckedIOException when it has taken too long
   */
  public void look(Supplier<String> what) {
    long waited = nanos.getAsLong() - begin;
    if (most.isPresent() && waited > most.get().toNanos()) {
      String given =
          (jobsLimit ? "the job's cluster is not reachable" : "--max-wait")
              + ": gave up after "
              + text(waited)
              + ", "
              + what.get();
      throw new UncheckedIOException(given, new Expired(given));
    }
    if (waited >= next) {
      LOG.info(
          "{} ({} so far{})",
          what.get(),
          text(waited),
          jobsLimit ? "; a job gives up after " + text(IN_A_JOB.toNanos()) : "");
      next = waited + Math.min(waited, LONGEST_PAUSE);
    }
  }

  /** Whether a failure is that of a wait that reached its limit. */
  public static boolean gaveUp(Throwable failure) {
    return failure.getCause() instanceof Expired;
  }

  private static final class Expired extends IOException {
    private static final long serialVersionUID = 1L;

    Expired(String message) {
      super(message);
    }
  }

  private static String text(long nanos) {
    long seconds = nanos / SECOND;
    return seconds < 120 ? seconds + " s" : seconds / 60 + " min";
  }
}
