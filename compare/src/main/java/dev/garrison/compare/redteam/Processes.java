package dev.garrison.compare.redteam;

import com.google.common.math.LongMath;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.process.Machine;
import java.util.Locale;
import java.util.function.Consumer;

/** Chooses the number of parallel runs. */
public final class Processes {
  private static final long GIB = 1 << 30;

  /** Assumed memory of a run if the machine does not report it. */
  private static final long UNKNOWN_NEED = GIB;

  /** Seconds that a new process loses to loading its data and compiling. */
  private static final double WARM_UP = 10;

  /** About how many cores the threads of a single run keep busy. */
  private static final double CORES_OF_A_RUN = 1.75;

  private Processes() {}

  /**
   * The number that the user requests, or by default as many as the machine can run.
   *
   * @param config configuration of one of the runs; this process has already tried one, which shows
   *     the memory needed
   * @param kept the processes of an earlier batch, which have their memory already
   * @param warnings called if the user requests more than fit into memory
   */
  static int count(
      RedTeamRequest request, RunConfig config, int runs, int kept, Consumer<String> warnings) {
    long need = Machine.peakMemory().orElse(UNKNOWN_NEED);
    long free = Machine.availableMemory();
    long available = LongMath.saturatedAdd(free, kept * withReserve(need));
    if (request.processes().isPresent()) {
      int asked = Math.min(runs, request.processes().getAsInt());
      if (asked > 1 && asked > fitting(Integer.MAX_VALUE, runs, available, need)) {
        warnings.accept(
            String.format(
                Locale.ROOT,
                "warn: --processes %d: each needs about %.1f GiB, and %.1f GiB are free",
                asked,
                need / (double) GIB,
                free / (double) GIB));
      }
      return asked;
    }
    if (config.behaviour().gpu()) {
      // One process occupies the whole GPU
      return 1;
    }
    int cores = Runtime.getRuntime().availableProcessors() / config.numerics().workerThreads();
    return fitting(cores, runs, available, need);
  }

  /**
   * The greatest number that cores, runs and memory allow, at least 1.
   *
   * @param available bytes of free memory
   * @param need bytes that one process needs; a quarter is added as a reserve
   */
  public static int fitting(int cores, int runs, long available, long need) {
    long room = available / withReserve(need);
    return (int) Math.max(1, Math.min(room, Math.min(cores, runs)));
  }

  private static long withReserve(long need) {
    return need + need / 4;
  }

  /**
   * Returns whether a batch ends sooner in new processes than in this one, which is warm.
   *
   * @param seconds what the runs would take here, one after the other
   * @param processes how many cores, memory and runs allow
   */
  public static boolean areFaster(double seconds, int processes) {
    return WARM_UP + seconds * CORES_OF_A_RUN / processes < seconds;
  }
}
