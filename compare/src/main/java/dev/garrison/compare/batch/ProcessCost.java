package dev.garrison.compare.batch;

/** Whether a batch ends sooner in new processes than in this one, which is warm. */
public final class ProcessCost {
  /** Seconds that a new process loses to loading its data and compiling. */
  private static final double WARM_UP = 10;

  /** About how many cores the threads of a single run keep busy. */
  private static final double CORES_OF_A_RUN = 1.75;

  private ProcessCost() {}

  /**
   * Whether to start them.
   *
   * @param seconds what the runs would take here, one after the other
   * @param processes how many cores, memory and runs allow
   */
  public static boolean pays(double seconds, int processes) {
    return WARM_UP + seconds * CORES_OF_A_RUN / processes < seconds;
  }
}
