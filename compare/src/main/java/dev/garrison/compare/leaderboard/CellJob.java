package dev.garrison.compare.leaderboard;

import com.google.gson.JsonObject;
import java.util.List;

/**
 * What to measure of one defence in one setting. It travels to a worker process as JSON.
 *
 * @param trust see {@link Entry#trust}
 * @param options those of a run, without its rate, attack and seed
 * @param rates the peak rates to choose from; empty if a run chooses its own
 */
record CellJob(
    String defence,
    String trust,
    String setting,
    JsonObject options,
    int steps,
    List<Double> rates,
    List<String> attacks,
    List<Long> seeds) {
  String name() {
    return defence + ", " + setting;
  }
}
