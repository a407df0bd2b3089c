package dev.garrison.results.scores;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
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
  public static String of(JsonObject identity) {
    JsonObject experiment = identity.getAsJsonObject("experiment");
    ImmutableMap<String, String> args =
        ImmutableMap.copyOf(
            Maps.transformValues(
                experiment.getAsJsonObject("args").asMap(), JsonElement::getAsString));
    String label = args.getOrDefault("label", UNSET);
    return of(new PluginSpec(experiment.get("name").getAsString(), args))
        + (label.equals(UNSET) ? "" : " (label " + label + ")");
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

  /** Whether a run has no test examples of its own, so that it records its sites' median scores. */
  public static boolean areOnlyAtSites(JsonObject identity) {
    return identity.get("data") instanceof JsonObject data
        && data.get("test") instanceof JsonObject test
        && new JsonPrimitive(0).equals(test.get("examples"));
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
