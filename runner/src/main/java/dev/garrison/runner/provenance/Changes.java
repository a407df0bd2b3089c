package dev.garrison.runner.provenance;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.state.RetiredStage;
import dev.garrison.runner.stored.AddedArguments;
import dev.garrison.runner.stored.DataPlaces;
import dev.garrison.runner.stored.Identity;
import dev.garrison.runner.stored.OneDnnSetting;
import dev.garrison.runner.stored.StoredData;
import dev.garrison.runner.stored.StoredTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Describes the differences between the identities of two runs, in terms of command-line options.
 */
public final class Changes {
  /**
   * The property of an identity with the data's fingerprint; missing in identities from before
   * there were fingerprints.
   */
  static final String DATA = "data";

  /** Format 2 has these only for the bundled servers, and only if they went by their names. */
  private static final Set<String> OF_SERVERS =
      Set.of("aggregator", "pre-aggregators", "optimizer", "trusted-examples");

  private static final String NONE = "none";

  private final ResolvedArguments arguments;
  private final String before;
  private final String now;

  /**
   * @param arguments tells which arguments are the same, although written differently
   * @param before what to call the first of two identities, like "in the checkpoint"
   * @param now what to call the second, like "now"
   */
  public Changes(ResolvedArguments arguments, String before, String now) {
    this.arguments = arguments;
    this.before = before;
    this.now = now;
  }

  /** Whether an identity includes the data's fingerprint. */
  private static boolean knowsData(JsonObject identity) {
    return identity.has(DATA);
  }

  /**
   * Compares two identities. An argument that one lacks stands for the plugin's earlier behaviour.
   *
   * @return a line for each difference, with the option and both values; empty if the identities
   *     are equal but for their spelling
   */
  public ImmutableList<String> between(JsonObject first, JsonObject second) {
    AddedArguments added = new AddedArguments(arguments.registry());
    return compare(added.complete(RetiredStage.asIn(second, first)), added.complete(second));
  }

  private ImmutableList<String> compare(JsonObject first, JsonObject second) {
    JsonObject one = arguments.of(first);
    JsonObject other = arguments.of(second);
    ImmutableList.Builder<String> lines = ImmutableList.builder();
    boolean unrecorded = !first.has("aggregator") && second.has("aggregator");
    for (String key : Sets.union(first.keySet(), second.keySet())) {
      if (unrecorded
          && !first.has(key)
          && (OF_SERVERS.contains(key) || text(second.get(key)).equals("float32"))) {
        continue;
      }
      if (key.equals(DATA)) {
        lines.addAll(data(first, second));
      } else if (key.equals(Flags.ONEDNN.name())) {
        line(
                option(key),
                OneDnnSetting.of(new Identity(first)).toString(),
                OneDnnSetting.of(new Identity(second)).toString())
            .ifPresent(lines::add);
      } else if (isPlugin(first.get(key)) && isPlugin(second.get(key))) {
        Predicate<String> differs =
            name ->
                !text(args(one.get(key)).get(name)).equals(text(args(other.get(key)).get(name)))
                    && !(hasSameTable(key, first, second) && StoredTable.SUPPLIED.contains(name));
        plugin(key, first.getAsJsonObject(key), second.getAsJsonObject(key), differs)
            .ifPresent(lines::add);
      } else if (!text(one.get(key)).equals(text(other.get(key)))) {
        line(option(key), text(first.get(key)), text(second.get(key))).ifPresent(lines::add);
      }
    }
    return lines.build();
  }

  private static boolean hasSameTable(String key, JsonObject first, JsonObject second) {
    return key.equals(Flags.EXPERIMENT.name())
        && first.getAsJsonObject(key).get("name").getAsString().equals("csv")
        && knowsData(first)
        && first.get(DATA).equals(second.get(DATA));
  }

  private List<String> data(JsonObject first, JsonObject second) {
    if (!knowsData(first) || !knowsData(second)) {
      return List.of();
    }
    return Lists.transform(
        DataFingerprint.of(second.get(DATA))
            .differences(DataFingerprint.of(first.get(DATA)), now, before),
        "the data: "::concat);
  }

  private Optional<String> plugin(
      String key, JsonObject first, JsonObject second, Predicate<String> differs) {
    if (!first.get("name").equals(second.get("name"))) {
      return line(option(key), text(first), text(second));
    }
    Map<String, JsonElement> one = args(first);
    Map<String, JsonElement> other = args(second);
    List<String> differing =
        Sets.union(one.keySet(), other.keySet()).stream()
            .filter(name -> !key.equals("experiment") || !hasOnlyMoved(name, first, second))
            // An optional argument that a later version has added changes nothing
            .filter(name -> one.containsKey(name) || !text(other.get(name)).equals("unset"))
            .filter(differs)
            .toList();
    return line(option(key) + "-args", args(one, differing), args(other, differing));
  }

  /** The location of an experiment's data does not matter if the data are the same. */
  private boolean hasOnlyMoved(String argument, JsonObject first, JsonObject second) {
    if (DataPlaces.isPlace(first.get("name").getAsString(), argument)) {
      return true;
    }
    return (argument.equals("data") || StoredData.OF_PARTIES.contains(argument))
        && withoutPlaces(argument, first).equals(withoutPlaces(argument, second));
  }

  private String withoutPlaces(String argument, JsonObject experiment) {
    String specs = text(args(experiment).get(argument));
    return DataPlaces.removedFrom(
        specs.equals("unset") || specs.equals(NONE)
            ? specs
            : new StoredData(arguments.registry()).comparable(argument, specs));
  }

  private static Map<String, JsonElement> args(JsonElement plugin) {
    return plugin.getAsJsonObject().getAsJsonObject("args").asMap();
  }

  private static String args(Map<String, JsonElement> args, List<String> names) {
    return names.stream()
        .map(name -> name + ":" + text(args.get(name)))
        .collect(Collectors.joining(" "));
  }

  private Optional<String> line(String what, String first, String second) {
    return first.equals(second)
        ? Optional.empty()
        : Optional.of("%s: %s %s, %s %s".formatted(what, first, before, second, now));
  }

  private static String option(String key) {
    return "--"
        + Flags.all()
            .filter(option -> option.key().equals(key))
            .map(option -> option.name())
            .findAny()
            .orElse(key);
  }

  private static boolean isPlugin(JsonElement value) {
    return value != null && value.isJsonObject() && value.getAsJsonObject().has("name");
  }

  /** A value of an identity, as a command line has it. */
  public static String text(JsonElement value) {
    if (value == null || value.isJsonNull()) {
      return NONE;
    }
    if (isPlugin(value)) {
      JsonObject plugin = value.getAsJsonObject();
      List<String> words = new ArrayList<>(List.of(plugin.get("name").getAsString()));
      args(plugin).forEach((name, argument) -> words.add(name + ":" + text(argument)));
      return String.join(",", words);
    }
    if (value instanceof JsonArray array) {
      return array.isEmpty()
          ? NONE
          : array.asList().stream()
              .map(Changes::text)
              .collect(Collectors.joining(isPlugin(array.get(0)) ? " " : ","));
    }
    return value.getAsString();
  }
}
