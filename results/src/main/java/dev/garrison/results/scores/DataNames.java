package dev.garrison.results.scores;

import dev.garrison.core.PluginSpec;
import java.util.List;
import java.util.stream.IntStream;

/** Short names for the data of a run. */
public final class DataNames {
  private static final List<String> PLACES = List.of("file", "data-dir", "schema");

  /** How a run's identity marks an argument that was not given. */
  private static final String UNSET = "unset";

  private DataNames() {}

  /** The name of a run's data, and of its label if the user named one. */
  public static String withLabel(PluginSpec data) {
    String label = data.args().getOrDefault("label", UNSET);
    return of(data) + (label.equals(UNSET) ? "" : " (label " + label + ")");
  }

  /** The name of the user's file or folder, or else of the data set. */
  public static String of(PluginSpec data) {
    for (String argument : PLACES) {
      String place = data.args().getOrDefault(argument, "");
      String name = place.replaceFirst("/+$", "").replaceFirst(".*/", "");
      if (!name.isEmpty() && !place.equals(UNSET)) {
        return argument.equals("file") ? name : data.name() + " (" + name + ")";
      }
    }
    return data.name();
  }

  /** A distinct name for each of an experiment's rehearsed sites, like {@code 2 (zurich.csv)}. */
  public static List<String> ofSites(PluginSpec experiment, int count) {
    List<String> specs =
        experiment.args().containsKey("site-data")
            ? PluginSpec.parse("site-data," + experiment.args().get("site-data"))
                .args()
                .values()
                .asList()
            : List.of();
    return IntStream.range(0, count)
        .mapToObj(site ->
            site + (site < specs.size() ? " (" + of(PluginSpec.parse(specs.get(site))) + ")" : ""))
        .toList();
  }
}
