package dev.garrison.runner.pages;

import com.google.common.base.Joiner;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** What a run's page says about its workers. */
final class WorkersSection {
  private static final String BARS = "_▁▂▃▄▅▆▇█";
  private static final int STRETCHES = 20;
  private static final int MOST_FINDINGS = 10;

  private final List<WorkerRow> workers;
  private final Suspects suspects;
  private final Set<Integer> attackers = new TreeSet<>();
  private final boolean attackersChange;
  private final Map<Integer, BitSet> excluded;
  private final int steps;

  /** Reads a run's folder. {@code excluded} has, by worker, the steps from 0 that excluded it. */
  WorkersSection(Path dir, JsonObject identity, Map<Integer, BitSet> excluded, int steps)
      throws IOException {
    this.workers = WorkerRow.read(dir.resolve("workers.csv"));
    this.suspects = new Suspects(workers, dir.resolve("disagreements.csv"));
    this.attackersChange = !identity.get("byzantine-ids").isJsonArray();
    this.excluded = excluded;
    this.steps = steps;
    for (String key : List.of("byzantine-ids", "local-attack-ids")) {
      if (identity.get(key) instanceof JsonArray ids) {
        ids.forEach(id -> attackers.add(id.getAsInt()));
      }
    }
  }

  /** Adds the workers that look faulty, and why. */
  void findings(Html page) {
    ListMultimap<String, Integer> found = LinkedListMultimap.create();
    workers.forEach(worker -> found.put(suspects.evidence(worker), worker.id()));
    found.removeAll("");
    page.lead(
        found.isEmpty()
            ? "No faulty worker was identified."
            : "%d of %d workers %s faulty."
                .formatted(found.size(), workers.size(), found.size() == 1 ? "looks" : "look"));
    for (String evidence : found.keySet().stream().limit(MOST_FINDINGS).toList()) {
      List<Integer> ids = found.removeAll(evidence);
      page.paragraph(
          Html.text(
              "%s %s: %s.".formatted(ids.size() == 1 ? "Worker" : "Workers", list(ids), evidence)));
    }
    if (!found.isEmpty()) {
      page.paragraph(Html.text("Also: " + list(found.values()) + "."));
    }
    page.note(
        simulated()
            + (excluded.isEmpty()
                ? "No proposal was excluded as a whole; rules like median and average do not identify attackers."
                : "Exclusions are no proof: a rule may exclude honest workers with unusual data, and accept a subtle attack."));
  }

  private String simulated() {
    if (attackersChange) {
      return "The simulated attackers change at every step. ";
    }
    return attackers.isEmpty()
        ? ""
        : "The attack is simulated in %s %s. "
            .formatted(attackers.size() == 1 ? "worker" : "workers", list(attackers));
  }

  private static String list(Iterable<Integer> ids) {
    return Joiner.on(", ").join(ids);
  }

  /** Adds a row per worker, without the columns that are 0 for all. */
  void table(Html page) {
    Map<String, Function<WorkerRow, Html.Part>> columns = new LinkedHashMap<>();
    columns.put("worker", worker -> Html.text(worker.id()));
    if (!attackers.isEmpty()) {
      String others = attackersChange ? "changing" : "honest";
      columns.put(
          "role", worker -> Html.text(attackers.contains(worker.id()) ? "Byzantine" : others));
    }
    workers.stream()
        .limit(1)
        .flatMap(first -> first.cells().keySet().stream())
        .filter(name -> workers.stream().anyMatch(worker -> !"0".equals(worker.cells().get(name))))
        .forEach(
            name ->
                columns.put(name.replace('_', ' '), worker -> Html.text(worker.cells().get(name))));
    if (!excluded.isEmpty()) {
      columns.put("excluded when", worker -> timeline(worker.id()));
    }
    page.table(
        "Workers",
        List.copyOf(columns.keySet()),
        workers.stream()
            .map(worker -> columns.values().stream().map(cell -> cell.apply(worker)).toList())
            .toList());
    if (!excluded.isEmpty()) {
      page.note(
          "The bars show how often the defence excluded the worker, from the first step to the last.");
    }
  }

  private Html.Part timeline(int worker) {
    BitSet when = excluded.get(worker);
    if (when == null) {
      return Html.text("never");
    }
    StringBuilder bars = new StringBuilder();
    int width = (steps - 1) / STRETCHES + 1;
    for (int from = 0; from < steps; from += width) {
      int to = Math.min(steps, from + width);
      double share = (double) when.get(from, to).cardinality() / (to - from);
      bars.append(BARS.charAt((int) Math.ceil((BARS.length() - 1) * share)));
    }
    return new Html.Part(
        "<samp>%s steps %d to %d</samp>".formatted(bars, when.nextSetBit(0) + 1, when.length()));
  }
}
