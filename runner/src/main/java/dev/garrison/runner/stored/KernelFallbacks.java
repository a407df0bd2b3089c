package dev.garrison.runner.stored;

import com.google.common.collect.Sets;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.garrison.core.files.Json;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The entry of {@code run.json} that tells where oneDNN failed its check. Most runs have none. */
public record KernelFallbacks(Set<String> here, Set<String> elsewhere) {
  private static final String KEY = "kernel-fallbacks";

  private static final KernelFallbacks NONE = new KernelFallbacks(Set.of(), Set.of());

  /** The computations that fell back in the own process of the run in a folder. */
  public static Set<String> storedIn(Path dir) {
    return stored(SavedRun.findIntact(dir)).here;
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
    KernelFallbacks before =
        stored(earlier.flatMap(text -> SavedRun.parse(Path.of(SavedRun.FILE), text)));
    Set<String> own = new TreeSet<>(Sets.union(here, before.here));
    Set<String> others = new TreeSet<>(Sets.union(elsewhere, before.elsewhere));
    if (own.isEmpty() && others.isEmpty()) {
      return description;
    }

    JsonObject run = JsonParser.parseString(description).getAsJsonObject();
    run.add(KEY, Json.INDENTED.tree(new KernelFallbacks(own, others)));
    return Json.INDENTED.text(run) + "\n";
  }

  private static KernelFallbacks stored(Optional<SavedRun> run) {
    return run.map(saved -> saved.get(KernelFallbacks::in)).orElse(NONE);
  }

  private static KernelFallbacks in(JsonObject run) {
    return run.has(KEY) ? Json.parse(run.get(KEY), KernelFallbacks.class) : NONE;
  }
}
