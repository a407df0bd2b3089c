package dev.garrison.tools.plot;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Describes what runs have in common and how they differ, for a figure's title and legend. */
final class RunNames {
  private static final ImmutableList<String> MAIN =
      ImmutableList.of(
          "experiment",
          "experiment model",
          "pre-aggregators",
          "aggregator",
          "nb-workers",
          "nb-decl-byz-workers",
          "byzantine-ids",
          "attack",
          "local-attack-ids",
          "local-attack");

  private final List<RunSettings> runs;
  private final ImmutableSet<String> different;

  /**
   * @param runs the figure's runs
   */
  RunNames(Collection<RunSettings> runs) {
    this.runs = List.copyOf(runs);
    this.different =
        runs.stream()
            .flatMap(run -> run.values().keySet().stream())
            .distinct()
            .filter(this::differs)
            .collect(ImmutableSet.toImmutableSet());
  }

  /**
   * Whether runs differ in a setting. For arguments, compares only runs whose plugin has the
   * argument, since the plugins' names already tell the others apart.
   */
  private boolean differs(String setting) {
    Stream<String> values =
        setting.contains(" ")
            ? runs.stream()
                .filter(run -> run.values().containsKey(setting))
                .map(run -> run.values().get(setting))
            : runs.stream().map(run -> run.values().getOrDefault(setting, ""));
    return values.distinct().count() > 1;
  }

  /** The settings that all runs share; empty if none are known. */
  String common() {
    RunSettings any = runs.get(0);
    return MAIN.stream()
        .filter(setting -> !different.contains(setting))
        .filter(setting -> !any.values().getOrDefault(setting, "").isEmpty())
        .map(setting -> words(setting, any.values().get(setting)))
        .filter(words -> !words.isEmpty())
        .collect(joining(", "));
  }

  /**
   * The settings that distinguish one run from the others; empty if there is no difference.
   * Defaults are named only if nothing else is.
   */
  String own(RunSettings run) {
    String brief = own(run, setting -> !isDefault(setting, run));
    return brief.isEmpty() ? own(run, setting -> true) : brief;
  }

  private String own(RunSettings run, Predicate<String> shown) {
    return different.stream()
        .filter(shown)
        .filter(setting -> !setting.contains(" ") || run.values().containsKey(setting))
        .map(setting -> words(setting, run.values().getOrDefault(setting, "")))
        .filter(words -> !words.isEmpty())
        .collect(joining(", "));
  }

  private static boolean isDefault(String setting, RunSettings run) {
    String value = run.values().getOrDefault(setting, "");
    return switch (setting) {
      case "attack" -> false;
      case "codec" -> value.equals("float32");
      case "optimizer" -> value.equals("sgd");
      case "learning-rate" -> value.equals("fixed");
      case "worker-threads" -> value.equals("1");
      case "onednn" -> true;
      case "gpu" -> value.equals("false");
      case "worker-momentum", "l1-regularize", "l2-regularize" -> value.matches("0\\.0|-.*");
      default -> value.isEmpty();
    };
  }

  private static String words(String setting, String value) {
    if (value.equals("unset")) {
      return "default " + setting.substring(setting.indexOf(' ') + 1);
    }
    return switch (setting) {
      case "experiment", "aggregator", "experiment model", "pre-aggregators" -> value;
      case "attack" -> value.isEmpty() ? "no attack" : "attack " + value;
      case "local-attack" -> value.isEmpty() ? "" : "local attack " + value;
      case "nb-workers" -> "n=" + value;
      case "nb-decl-byz-workers" -> "f=" + value;
      case "byzantine-ids" -> value.equals("0") ? "" : value + " Byzantine";
      case "local-attack-ids" -> value.isEmpty() ? "" : value + " more";
      default -> value.isEmpty() ? "no " + setting : setting + " " + value;
    };
  }
}
