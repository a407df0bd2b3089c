package dev.garrison.runner.pages;

import com.google.common.base.Joiner;
import dev.garrison.results.suspects.Participant;
import dev.garrison.results.suspects.Roster;
import dev.garrison.results.suspects.WorkerRow;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.stored.Identity;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** The table of the workers' counts, with their roles in a simulation. */
final class WorkersSection {
  private static final String BARS = "_▁▂▃▄▅▆▇█";
  private static final int STRETCHES = 20;

  private final List<WorkerRow> workers;
  private final Set<Integer> attackers = new TreeSet<>();
  private final boolean attackersChange;
  private final Map<Integer, BitSet> excluded = new HashMap<>();
  private final int steps;

  WorkersSection(Roster roster, Identity identity) {
    this.workers = roster.participants().stream().map(Participant::counts).toList();
    this.attackersChange = identity.workers(Flags.BYZANTINE_IDS).isEmpty();
    this.steps = roster.steps();
    roster.participants().stream()
        .filter(one -> !one.excluded().isEmpty())
        .forEach(one -> excluded.put(one.counts().id(), one.excluded()));
    identity.workers(Flags.BYZANTINE_IDS).ifPresent(attackers::addAll);
    identity.workers(Flags.LOCAL_ATTACK_IDS).ifPresent(attackers::addAll);
  }

  /** A sentence on where the attack is simulated; empty if nowhere. */
  String simulated() {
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
        .forEach(name ->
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
