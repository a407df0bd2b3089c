package dev.garrison.runner.stored;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The entry of {@code run.json} that tells where oneDNN failed its check. Most runs have none. */
public final class KernelFallbacks {
  private static final String KEY = "kernel-fallbacks";
  private static final String HERE = "here";
  private static final String ELSEWHERE = "elsewhere";

  private KernelFallbacks() {}

  /** The computations that fell back in the own process of the run in a folder. */
  public static Set<String> storedIn(Path dir) {
    return stored(SavedRun.findIntact(dir), HERE);
  }

  /**
   * Returns a run's description with the entry.
   *
   * @param earlier the run's last description, whose entries stay
   * @param here computations of this process
   * @param elsewhere nodes and sites
   */
  public static String added(
      String description, Optional<String> earlier, Set<String> here, Set<String> elsewhere) {
    Optional<SavedRun> before =
        earlier.flatMap(text -> SavedRun.parse(Path.of(SavedRun.FILE), text));
    Set<String> own = new TreeSet<>(Sets.union(here, stored(before, HERE)));
    Set<String> others = new TreeSet<>(Sets.union(elsewhere, stored(before, ELSEWHERE)));
    if (own.isEmpty() && others.isEmpty()) {
      return description;
    }
    Gson gson = new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();
    JsonObject run = JsonParser.parseString(description).getAsJsonObject();
    run.add(KEY, gson.toJsonTree(ImmutableMap.of(HERE, own, ELSEWHERE, others)));
    return gson.toJson(run) + "\n";
  }

  private static Set<String> stored(Optional<SavedRun> run, String part) {
    return run.map(saved -> saved.get(json -> names(json, part))).orElse(Set.of());
  }

  private static Set<String> names(JsonObject run, String part) {
    return run.has(KEY)
        ? run.getAsJsonObject(KEY).getAsJsonArray(part).asList().stream()
            .map(JsonElement::getAsString)
            .collect(Collectors.toSet())
        : Set.of();
  }
}
