package dev.garrison.runner.stored;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.runner.options.PluginTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Derives what a {@code run.json} of format 1 does not store: the run's options and its end. */
final class FirstRunFormat {
  /** Left out of the options, since some are refused where they have no effect. */
  private static final ImmutableMap<String, String> DEFAULTS =
      ImmutableMap.<String, String>builder()
          .put("codec", "float32")
          .put("optimizer", "sgd")
          .put("trusted-examples", "100")
          .put("worker-momentum", "0.0")
          .put("worker-threads", "1")
          .put("l1-regularize", "0.0")
          .put("l2-regularize", "0.0")
          .put("ps-job-name", "ps")
          .put("wk-job-name", "workers")
          .put("resync", "1000")
          .buildOrThrow();

  private FirstRunFormat() {}

  /** All but {@code --plugins}, which the format does not record. */
  static OptionValues options(JsonObject description) {
    JsonObject identity = description.getAsJsonObject("identity");
    JsonObject run = description.getAsJsonObject("run");
    JsonObject options = new JsonObject();
    for (String key : identity.keySet()) {
      JsonArray specs = new JsonArray();
      for (JsonObject plugin : PluginTree.plugins(identity.get(key))) {
        specs.add(PluginTree.withoutUnset(PluginTree.spec(plugin)).toString());
      }
      if (!specs.isEmpty()) {
        options.add(key, specs);
      } else if (identity.get(key).isJsonPrimitive()) {
        options.add(key.equals("gpu") ? "use-gpu" : key, identity.get(key));
      }
    }
    if (setsWorkerMomentum(PluginTree.spec(identity.getAsJsonObject("optimizer")))) {
      options.remove("worker-momentum");
    }
    addRoles(identity, options);
    options.addProperty("max-step", run.get("max-step").getAsLong());
    addCadence(run, "evaluation", 10, options);
    addCadence(run, "checkpoint", 120, options);
    addCadence(run, "summary", 30, options);
    if (!run.get("step-timeout").getAsString().equals(run.has("cluster") ? "adaptive" : "none")) {
      options.add("step-timeout", run.get("step-timeout"));
    }
    if (run.has("cluster")) {
      run.getAsJsonObject("cluster").asMap().forEach(options::add);
      options.addProperty("server", options.remove("nodes").toString());
    }
    options
        .entrySet()
        .removeIf(option ->
            DEFAULTS.containsKey(option.getKey())
                && option.getValue().getAsString().equals(DEFAULTS.get(option.getKey())));
    return OptionValues.of(options);
  }

  private static boolean setsWorkerMomentum(PluginSpec optimizer) {
    return Set.of("signum", "distsgd").contains(optimizer.name())
        && Float.parseFloat(optimizer.args().get("momentum")) > 0;
  }

  /**
   * Names attackers only if the seed does not draw them, so that a repetition may change their
   * number.
   */
  private static void addRoles(JsonObject identity, JsonObject options) {
    int workers = identity.get("nb-workers").getAsInt();
    Seed seed = new Seed(identity.get("seed").getAsLong());
    Set<Integer> trusted = ids(identity, "trusted-workers");
    Set<Integer> byzantine = ids(identity, "byzantine-ids");
    Set<Integer> local = ids(identity, "local-attack-ids");
    if (!byzantine.isEmpty()) {
      options.addProperty("nb-real-byz-workers", byzantine.size());
    }
    if (!local.isEmpty()) {
      options.addProperty("nb-local-byz-workers", local.size());
    }
    addIds("trusted-workers", trusted, options);
    if (!byzantine.equals(
            RandomIds.draw(workers, byzantine.size(), trusted, seed.derive(RandomIds.BYZANTINE)))
        || !local.equals(
            RandomIds.draw(
                workers,
                local.size(),
                Sets.union(trusted, byzantine),
                seed.derive(RandomIds.LOCAL)))) {
      addIds("byzantine-ids", byzantine, options);
      addIds("local-attack-ids", local, options);
    }
  }

  private static Set<Integer> ids(JsonObject identity, String key) {
    Set<Integer> ids = new TreeSet<>();
    if (identity.has(key)) {
      identity.getAsJsonArray(key).forEach(id -> ids.add(id.getAsInt()));
    }
    return ids;
  }

  private static void addIds(String option, Set<Integer> ids, JsonObject options) {
    if (!ids.isEmpty()) {
      options.addProperty(option, ids.stream().map(String::valueOf).collect(joining(",")));
    }
  }

  private static void addCadence(
      JsonObject run, String what, double defaultPeriod, JsonObject options) {
    JsonObject cadence = run.getAsJsonObject(what);
    if (cadence.get("delta").getAsLong() >= 0
        || cadence.get("period").getAsDouble() != defaultPeriod) {
      cadence.asMap().forEach((unit, value) -> options.add(what + "-" + unit, value));
    }
  }

  /**
   * The time of the last step, if the run has saved its last checkpoint or drawn its plots, which
   * it does at its end.
   */
  static Optional<Instant> ended(Path file, JsonObject description) {
    long steps = description.getAsJsonObject("run").get("max-step").getAsLong();
    long last = description.get("first-step").getAsLong() + steps;
    boolean saved = steps > 0 && Files.exists(file.resolveSibling("model.ckpt-" + last + ".index"));
    if (!saved && !Files.isDirectory(file.resolveSibling("plots"))) {
      return Optional.empty();
    }
    Path metrics = file.resolveSibling("metrics.csv");
    try (Stream<String> rows =
        Files.exists(metrics)
            ? Files.lines(metrics, StandardCharsets.ISO_8859_1)
            : Stream.empty()) {
      return rows.map(Pattern.compile("\\d+,(\\d{1,12})\\.")::matcher)
          .filter(Matcher::lookingAt)
          .reduce((row, later) -> later)
          .map(row -> Instant.ofEpochSecond(Long.parseLong(row.group(1))))
          .or(() -> Optional.of(Instant.parse(description.get("started").getAsString())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
