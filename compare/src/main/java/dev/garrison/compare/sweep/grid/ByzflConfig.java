package dev.garrison.compare.sweep.grid;

import com.google.common.base.Joiner;
import com.google.common.collect.Lists;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.UserException;
import dev.garrison.runner.options.AttackerDataOption;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Translates the {@code config.json} of ByzFL's benchmark. What it reads, it takes out of the JSON;
 * the notes name the rest.
 */
final class ByzflConfig {
  private static final String BENCHMARK = "benchmark_config";
  private static final String MODEL = "model";
  private static final String CLIENTS = "honest_clients";
  private static final String RESULTS = "evaluation_and_results";
  private final JsonObject json;
  private final Set<String> notes = new LinkedHashSet<>();
  private final ByzflNames names = new ByzflNames(notes);
  private List<Setting> cells = List.of(Setting.EMPTY);

  ByzflConfig(JsonObject json) {
    this.json = json;
  }

  Grid grid() {
    vary("aggregator", names.specs(take("", "aggregator", "Average")));
    vary("pre-aggregators", chains());
    vary("attack", names.specs(take("", "attack", "NoAttack")));
    vary("experiment", names.specs(take(MODEL, "dataset_name", "mnist")));
    vary("model", names.specs(take(MODEL, "name", "cnn_mnist")));
    vary("partition", names.specs(take(BENCHMARK, "data_distribution", "iid")));
    vary("batch-size", numbers(CLIENTS, "batch_size", "32"));
    vary("experiment.eval-batch-size", numbers(RESULTS, "batch_size_evaluation", "128"));
    vary("attacker-data", List.of(AttackerDataOption.AS_NEEDED));
    vary("max-step", numbers(BENCHMARK, "nb_steps", "1000"));
    vary("evaluation-delta", numbers(RESULTS, "evaluation_delta", "50"));
    vary(
        Setting.VALIDATION,
        numbers(BENCHMARK, "size_train_set", "0.8").stream()
            .map(BigDecimal.ONE::subtract)
            .toList());
    cells =
        Expansion.product(cells, populations()).stream()
            .map(cell ->
                cell.get("aggregator").equals("monna") ? cell.with("trusted-workers", 0) : cell)
            .toList();
    List<Setting> candidates = candidates();
    if (candidates.size() == 1
        || cells.stream().anyMatch(cell -> Double.parseDouble(cell.get(Setting.VALIDATION)) == 0)) {
      cells = Expansion.product(cells, candidates);
      candidates = List.of();
    }
    List<Long> seeds = seeds();
    noteTheRest();
    return new Grid(
        "",
        List.copyOf(notes),
        cells,
        seeds,
        candidates,
        seeds,
        List.of("--metric best --worst attack"));
  }

  private List<String> chains() {
    List<JsonElement> given = Expansion.items(take("", "pre_aggregators", "[]"));
    List<List<JsonElement>> chains =
        given.stream().anyMatch(JsonElement::isJsonArray)
            ? given.stream().map(Expansion::items).toList()
            : List.of(given);
    GridLimit.check(
        chains.stream()
            .mapToDouble(
                chain -> chain.stream().mapToDouble(Expansion::count).reduce(1, (a, b) -> a * b))
            .sum(),
        "chains of pre-aggregators");
    return chains.stream()
        .flatMap(
            chain -> Lists.cartesianProduct(chain.stream().map(names::specs).toList()).stream())
        .map(chain -> chain.isEmpty() ? Setting.NONE : String.join(" ", chain))
        .toList();
  }

  private List<Setting> populations() {
    List<Setting> all = new ArrayList<>();
    JsonElement asClients = take(BENCHMARK, "set_honest_clients_as_clients", "false");
    if (!asClients.isJsonPrimitive() || !asClients.getAsString().matches("(?i)true|false|1|0")) {
      throw new GridMistake(
          asClients, "\"set_honest_clients_as_clients\": expected true or false, got " + asClients);
    }
    boolean total = asClients.getAsString().matches("(?i)true|1");
    List<BigDecimal> tolerated = numbers(BENCHMARK, "tolerated_f", "[]");
    List<BigDecimal> real = numbers(BENCHMARK, "f", "null");
    List<BigDecimal> honest = numbers(BENCHMARK, "nb_honest_clients", "10");
    GridLimit.check(
        (double) honest.size() * real.size() * Math.max(1, tolerated.size()), "populations");
    for (BigDecimal clients : honest) {
      for (BigDecimal f : real) {
        for (BigDecimal declared : tolerated.isEmpty() ? List.of(f) : tolerated) {
          if (declared.compareTo(f) >= 0) {
            all.add(
                Setting.EMPTY
                    .with("nb-decl-byz-workers", declared)
                    .with("nb-real-byz-workers", f)
                    .with("nb-workers", total ? clients : clients.add(f)));
          }
        }
      }
    }
    if (all.isEmpty()) {
      throw new UserException("\"tolerated_f\": all are below \"f\", which leaves no run");
    }
    return all;
  }

  /** Sets the algorithm, and returns the hyper-parameters among which ByzFL selects. */
  private List<Setting> candidates() {
    JsonElement given = take(BENCHMARK, "training_algorithm", "DSGD");
    List<Setting> algorithms = Expansion.of("x", given);
    List<BigDecimal> rates = numbers(MODEL, "learning_rate", "0.1");
    if (algorithms.stream().allMatch(one -> one.get("x").equals("FedAvg"))) {
      notes.add(
          "FedAvg aggregates and attacks the changes of the models here, and whole models in ByzFL.");
      GridLimit.check((double) cells.size() * algorithms.size(), "cells");
      cells =
          cells.stream()
              .flatMap(cell -> algorithms.stream().map(one -> federated(cell, one)))
              .toList();
      return choices("local-learning-rate.initial-rate", rates);
    }
    if (!algorithms.stream().allMatch(one -> one.get("x").equals("DSGD"))) {
      throw new GridMistake(
          given, "\"training_algorithm\": expected DSGD or FedAvg, one in a file, got " + given);
    }
    JsonElement milestones = take(MODEL, "milestones", "[]");
    List<BigDecimal> decays = numbers(MODEL, "learning_rate_decay", "1");
    List<JsonElement> lists =
        Expansion.items(milestones).stream().anyMatch(JsonElement::isJsonArray)
            ? Expansion.items(milestones)
            : List.of(milestones);
    GridLimit.check((double) lists.size() * decays.size(), "schedules");
    Set<String> schedules = new LinkedHashSet<>();
    for (JsonElement list : lists) {
      String steps = Joiner.on('-').join(Expansion.items(list));
      for (BigDecimal decay : decays) {
        schedules.add(
            steps.isEmpty()
                ? "fixed"
                : "milestones,steps:%s,decay-rate:%s".formatted(steps, decay));
      }
    }
    vary("learning-rate", List.copyOf(schedules));
    vary("optimizer", List.of("sgdw"));
    return Expansion.product(
        Expansion.product(
            choices("learning-rate.initial-rate", rates),
            choices("worker-momentum", numbers(CLIENTS, "momentum", "0.9"))),
        choices("optimizer.weight-decay", numbers(CLIENTS, "weight_decay", "0.0001")));
  }

  private static Setting federated(Setting cell, Setting algorithm) {
    Double share = Doubles.tryParse(algorithm.get("x.parameters.proportion_selected_clients"));
    String steps = algorithm.get("x.parameters.local_steps_per_client");
    if (share == null || steps.isEmpty()) {
      throw new UserException(
          "FedAvg: needs the parameters proportion_selected_clients and local_steps_per_client");
    }
    double honest =
        Double.parseDouble(cell.get("nb-workers"))
            - Double.parseDouble(cell.get("nb-real-byz-workers"));
    return cell.with("participation", (int) (honest * share))
        .with("local-steps", steps)
        .with("learning-rate", 1)
        .with("local-learning-rate", "fixed");
  }

  private List<Long> seeds() {
    notes.add(
        "One seed decides the partition and the training. There are as many as ByzFL has pairs of seeds.");
    long first = count("training_seed", 0);
    long seeds = count("nb_training_seeds", 1) * count("nb_data_distribution_seeds", 1);
    GridLimit.check((double) seeds, "seeds");
    return LongStream.range(first, first + seeds).boxed().toList();
  }

  private long count(String key, int least) {
    JsonElement given = take(BENCHMARK, key, "" + least);
    Integer count = Ints.tryParse(given.toString());
    if (count == null || count < least) {
      throw new GridMistake(
          given, "\"%s\": expected an integer >= %d, got %s".formatted(key, least, given));
    }
    return count;
  }

  private void noteTheRest() {
    List<String> rest =
        json.entrySet().stream()
            .flatMap(entry ->
                entry.getValue() instanceof JsonObject section
                    ? section.keySet().stream().map(key -> entry.getKey() + "." + key)
                    : Stream.of(entry.getKey()))
            .toList();
    if (!rest.isEmpty()) {
      notes.add("Ignored: " + String.join(", ", rest) + ".");
    }
  }

  private void vary(String key, List<?> values) {
    cells = Expansion.product(cells, choices(key, values));
  }

  private static List<Setting> choices(String key, List<?> values) {
    if (values.isEmpty()) {
      throw new UserException("an empty list leaves no value for " + key);
    }
    return values.stream().map(value -> Setting.EMPTY.with(key, value)).toList();
  }

  private List<BigDecimal> numbers(String section, String key, String fallback) {
    JsonElement given = take(section, key, fallback);
    if (!Expansion.items(given).stream()
        .allMatch(item -> item instanceof JsonPrimitive value && value.isNumber())) {
      throw new GridMistake(
          given, "\"%s.%s\": expected numbers, got %s".formatted(section, key, given));
    }
    return Expansion.items(given).stream().map(JsonElement::getAsBigDecimal).toList();
  }

  private JsonElement take(String section, String key, String fallback) {
    if (json.get(section) instanceof JsonPrimitive || json.get(section) instanceof JsonArray) {
      throw new GridMistake(json.get(section), "\"%s\": expected an object".formatted(section));
    }
    JsonElement given =
        (section.isEmpty() ? json : json.get(section)) instanceof JsonObject object
            ? object.remove(key)
            : null;
    return given == null || given.isJsonNull() ? JsonParser.parseString(fallback) : given;
  }
}
