package dev.garrison.runner.internal;

import com.google.common.collect.ImmutableList;
import com.google.gson.JsonObject;
import dev.garrison.core.PluginSpec;
import java.util.List;

/** Computations that give other numbers than in an earlier release, whatever the arguments. */
public final class Corrections {
  /**
   * @param lastFormat the format of the run folders of the last release without the correction
   * @param plugins specs with the arguments under which it applies
   */
  private record Correction(int lastFormat, String effect, List<String> plugins) {}

  private static final ImmutableList<Correction> ALL =
      ImmutableList.of(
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

  /** A sentence for each correction that affects a run of a format. */
  public static List<String> since(int format, JsonObject identity) {
    List<PluginSpec> used =
        identity.asMap().values().stream()
            .flatMap(value -> PluginTree.plugins(value).stream())
            .map(PluginTree::spec)
            .toList();
    return ALL.stream()
        .filter(correction -> format <= correction.lastFormat())
        .flatMap(
            correction ->
                correction.plugins().stream()
                    .filter(plugin -> isAmong(PluginSpec.parse(plugin), used))
                    .map(plugin -> plugin + " " + correction.effect()))
        .toList();
  }

  private static boolean isAmong(PluginSpec plugin, List<PluginSpec> used) {
    return used.stream()
        .anyMatch(
            spec ->
                spec.name().equals(plugin.name())
                    && spec.args().entrySet().containsAll(plugin.args().entrySet()));
  }
}
