package dev.garrison.tools.leaderboard.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.records.EvaluationLine;
import dev.garrison.tools.internal.EarlierResults;
import dev.garrison.tools.internal.HeldOut;
import dev.garrison.tools.internal.StandardAttacks;
import dev.garrison.tools.leaderboard.internal.Batches.Job;
import dev.garrison.tools.sweep.store.Manifest;
import dev.garrison.tools.sweep.store.StoredRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses version 1's rate for each defence and setting, on held-out training examples and on a
 * seed of its own. Clean runs alone would pick the rates that an attack breaks, so the best of them
 * are repeated under two attacks, and a rate's worst score decides.
 */
final class RateTuning {
  private static final int FINALISTS = 3;
  private static final ImmutableList<String> ATTACKS = ImmutableList.of("ascent", "late-resonance");
  private static final String VALIDATION_SHARE = "0.1";

  private final PluginRegistry registry;
  private final Batches batches;
  private final Path store;

  /** A defence in a setting, at one rate. */
  record Cell(Entry entry, Benchmark.Setting setting, double rate) {
    OptionValues options() {
      return setting.options(rate).with(entry.options());
    }

    String name() {
      return "%s, %s, rate %s".formatted(entry.name(), setting.name(), rate);
    }

    private boolean differsOnlyInRate(Cell other) {
      return entry.equals(other.entry) && setting.equals(other.setting);
    }
  }

  RateTuning(PluginRegistry registry, Batches batches, Path store) {
    this.registry = registry;
    this.batches = batches;
    this.store = store;
  }

  /** Returns a cell for each entry and setting, at its best rate. */
  List<Cell> tune(Benchmark benchmark, List<Entry> entries) throws IOException {
    List<Cell> all = new ArrayList<>();
    for (Entry entry : entries) {
      for (Benchmark.Setting setting : benchmark.settings()) {
        benchmark.rates().forEach(rate -> all.add(new Cell(entry, setting, rate)));
      }
    }
    Map<Cell, Double> clean = validate(all, Optional.empty());
    List<Cell> finalists = best(clean, FINALISTS);
    Map<Cell, Double> scores = new LinkedHashMap<>(Maps.toMap(finalists, clean::get));
    for (String attack : ATTACKS) {
      validate(finalists, Optional.of(attack))
          .forEach((cell, attacked) -> scores.merge(cell, attacked, Math::min));
    }
    return best(scores, 1);
  }

  /** Returns the best rates of each entry and setting. Equal scores keep their order. */
  static List<Cell> best(Map<Cell, Double> scores, int count) {
    List<Cell> best = new ArrayList<>();
    for (Cell cell : scores.keySet()) {
      if (best.stream().noneMatch(cell::differsOnlyInRate)) {
        scores.keySet().stream()
            .filter(cell::differsOnlyInRate)
            .sorted(Comparator.<Cell, Double>comparing(scores::get).reversed())
            .limit(count)
            .forEach(best::add);
      }
    }
    return best;
  }

  /** Returns each cell's validation accuracy, which is 0 if its model diverged. */
  private Map<Cell, Double> validate(List<Cell> cells, Optional<String> attack) throws IOException {
    String phase = attack.map(name -> "under " + name).orElse("without an attack");
    System.err.println("tuning the learning rate on validation examples, " + phase);
    List<Job> jobs = cells.stream().map(cell -> job(cell, attack)).toList();
    List<StoredRun> runs = batches.make(store, jobs, Batches.Kind.RUNS);
    Map<Cell, Double> accuracies = new LinkedHashMap<>();
    String key = EvaluationLine.VALIDATION + EvaluationLine.ACCURACY;
    for (int i = 0; i < cells.size(); i++) {
      accuracies.put(cells.get(i), runs.get(i).result().scores().getOrDefault(key, 0.0));
    }
    return accuracies;
  }

  private Job job(Cell cell, Optional<String> attack) {
    OptionValues run = cell.options();
    if (attack.isPresent()) {
      String timed = StandardAttacks.timed(registry, attack.get(), cell.setting()::steps);
      String pinned = StandardAttacks.inVersion(Benchmark.ATTACKS_VERSION, registry, timed);
      run = run.with("attack", pinned).with("nb-real-byz-workers", Benchmark.F);
    }
    run = run.with("seed", Benchmark.TUNING_SEED).with("checkpoint-dir", "-");
    OptionValues heldOut = HeldOut.of(registry, run, VALIDATION_SHARE);
    String identity = EarlierResults.thisBuild() + heldOut.toJson();
    String key = Hashing.sha256().hashString(identity, UTF_8).toString();
    return new Job(cell.name(), key, Manifest.unchecked(heldOut));
  }
}
