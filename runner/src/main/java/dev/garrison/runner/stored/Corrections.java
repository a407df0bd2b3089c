package dev.garrison.runner.stored;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.gson.JsonObject;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.options.PluginTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Computations that give other numbers than in an earlier release, whatever the arguments. */
public final class Corrections {
  /**
   * @param lastFormat the format of the run folders of the last release without the correction
   * @param plugins specs with the arguments under which it applies
   * @param settings the further condition on a run's identity
   */
  private record Correction(
      int lastFormat, String effect, List<String> plugins, Predicate<JsonObject> settings) {
    Correction(int lastFormat, String effect, List<String> plugins) {
      this(lastFormat, effect, plugins, identity -> true);
    }
  }

  private static final ImmutableSet<String> WITH_STATE =
      ImmutableSet.of(
          "centered-clipping",
          "scc",
          "foolsgold",
          "fldetector",
          "in-parts",
          "server-momentum",
          "kardam");

  private static final ImmutableList<Correction> ALL =
      ImmutableList.of(
          new Correction(
              2,
              "now searches against a defence with state too, so its results differ",
              List.of("optimal-little", "optimal-empire", "bulyan-attack"),
              identity ->
                  identity.has("aggregator")
                      && used(identity).stream()
                          .anyMatch(spec -> WITH_STATE.contains(spec.name()))),
          new Correction(
              2,
              "now counts epochs exactly under local steps, so its rates may differ",
              List.of("step-decay"),
              identity ->
                  identity.has("local-steps") && identity.get("local-steps").getAsInt() > 1),
          new Correction(
              2,
              "now sums many rows in another order, so its last bits and near ties may differ",
              List.of(
                  "nnm",
                  "krum",
                  "multi-krum",
                  "bulyan",
                  "minimum-diameter-averaging",
                  "geometric-median",
                  "rfa",
                  "caf",
                  "smea",
                  "dnc",
                  "min-max",
                  "min-sum",
                  "mimic",
                  "adaptive",
                  "bulyan-attack",
                  "peer-to-peer"),
              identity ->
                  identity.has("nb-workers") && identity.get("nb-workers").getAsInt() >= 32),
          new Correction(
              2,
              "now makes the workers' local steps and clips as they do, so its results differ",
              List.of("fltrust"),
              identity -> identity.has("local-steps") || identity.has("worker-clip")),
          new Correction(
              2,
              "now compares with absent workers too, so its results differ unless all rows reach it",
              List.of("foolsgold", "in-parts,rule:foolsgold")),
          new Correction(
              1,
              "now searches on both sides of the honest mean, so its results may differ",
              List.of("optimal-little", "optimal-empire")),
          new Correction(
              1,
              "now takes the upper of two middle values, so its results may differ",
              List.of("bulyan,variant:multi-krum")),
          new Correction(
              1,
              "now sums in another order, so its last bits may differ",
              List.of(
                  "min-max",
                  "min-sum",
                  "adaptive",
                  "bulyan-attack",
                  "clustering",
                  "caf",
                  "smea",
                  "dnc",
                  "geometric-median")));

  private Corrections() {}

  /** A sentence for each correction and each retired value that affects a run of a format. */
  public static List<String> since(PluginRegistry registry, int format, JsonObject identity) {
    List<String> all = new ArrayList<>(new RetiredForms(registry).effects(format, identity));
    all.addAll(0, since(format, identity));
    return all;
  }

  private static List<String> since(int format, JsonObject identity) {
    List<PluginSpec> used = used(identity);
    return ALL.stream()
        .filter(
            correction -> format <= correction.lastFormat() && correction.settings().test(identity))
        .flatMap(correction ->
            correction.plugins().stream()
                .filter(plugin -> isAmong(PluginSpec.parse(plugin), used))
                .map(plugin -> plugin + " " + correction.effect()))
        .toList();
  }

  /** The same for a model's running averages, which have no part in its checksums. */
  public static Optional<String> ofRunningAverages(int format, JsonObject identity) {
    boolean local = identity.has("local-steps") && identity.get("local-steps").getAsInt() > 1;
    return format <= 2 && (local || identity.has("weights"))
        ? Optional.of("running averages now follow local steps and weights, so evaluations differ")
        : Optional.empty();
  }

  private static List<PluginSpec> used(JsonObject identity) {
    return identity.asMap().values().stream()
        .flatMap(value -> PluginTree.plugins(value).stream())
        .map(PluginTree::spec)
        .toList();
  }

  private static boolean isAmong(PluginSpec plugin, List<PluginSpec> used) {
    return used.stream()
        .anyMatch(spec ->
            spec.name().equals(plugin.name())
                && spec.args().entrySet().containsAll(plugin.args().entrySet()));
  }
}
