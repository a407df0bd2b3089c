package dev.garrison.runner.pages;

import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import com.google.common.io.MoreFiles;
import com.google.common.primitives.Ints;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.RunOptions;
import dev.garrison.runner.figures.FigureFile;
import dev.garrison.runner.provenance.Changes;
import dev.garrison.runner.provenance.Provenance;
import dev.garrison.runner.records.EvaluationFile;
import dev.garrison.runner.records.EvaluationLine;
import dev.garrison.runner.records.MetricsFile;
import dev.garrison.runner.records.Plots;
import dev.garrison.runner.records.RunChange;
import dev.garrison.runner.records.RunCurves;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The page of one run, made from its files. One thread. */
public final class RunPage {
  /** The page's name in its folder. */
  public static final String FILE = "report.html";

  private static final String BARS = "_▁▂▃▄▅▆▇█";
  private static final int STRETCHES = 20;
  private final Path dir;
  private final JsonObject run;
  private final JsonObject identity;
  private final Map<Integer, BitSet> excluded = new HashMap<>();
  private int steps;

  private RunPage(Path dir) throws IOException {
    this.dir = dir;
    this.run = JsonParser.parseString(Files.readString(dir.resolve("run.json"))).getAsJsonObject();
    this.identity = run.getAsJsonObject("identity");
    MetricsFile.read(
        dir.resolve("metrics.csv"),
        row -> {
          steps = Ints.saturatedCast(row.step());
          row.excluded()
              .forEach(id -> excluded.computeIfAbsent(id, first -> new BitSet()).set(steps - 1));
        });
  }

  /** The page of a run as it is now; empty if none has begun in the folder. */
  public static Optional<Html> of(Path dir) throws IOException {
    return Stream.of("run.json", "metrics.csv", "workers.csv")
            .allMatch(name -> Files.exists(dir.resolve(name)))
        ? Optional.of(new RunPage(dir).page())
        : Optional.empty();
  }

  private Html page() throws IOException {
    Html page =
        new Html(
            "%s: %s, %s"
                .formatted(
                    name("experiment"),
                    name(identity.has("aggregator") ? "aggregator" : "trainer"),
                    identity.has("attack") || identity.has("local-attack")
                        ? "attacked by " + name(identity.has("attack") ? "attack" : "local-attack")
                        : "no attack"));
    page.paragraph(Html.text(summary()));
    page.paragraph(Html.code(RunOptions.command(OptionValues.of(run.getAsJsonObject("options")))));
    figures(page);
    workers(page);
    page.table(
        "Settings",
        List.of("name", "value"),
        identity.entrySet().stream()
            .map(
                entry ->
                    List.of(
                        Html.text(entry.getKey()),
                        Html.code(
                            entry.getKey().equals("data")
                                ? entry.getValue().toString()
                                : Changes.text(entry.getValue()))))
            .toList());
    page.heading("Files");
    page.paragraph(
        files(dir)
            .map(file -> file.getFileName().toString())
            .filter(name -> !name.startsWith(".") && !name.equals(FILE))
            .map(name -> Html.link(name, name))
            .reduce((all, next) -> all.and(Html.text("·")).and(next))
            .orElseThrow());
    return page;
  }

  private String name(String plugin) {
    return identity.getAsJsonObject(plugin).get("name").getAsString();
  }

  private String summary() throws IOException {
    Instant started = Instant.parse(run.get("started").getAsString());
    boolean ended = run.has(Provenance.ENDED);
    Instant last =
        ended
            ? Instant.parse(run.get(Provenance.ENDED).getAsString())
            : Files.getLastModifiedTime(dir.resolve("metrics.csv")).toInstant();
    StringBuilder text =
        new StringBuilder(
            "%s step %d. ".formatted(ended ? "Ended at" : "Running, or killed, at", steps));
    Streams.findLast(EvaluationFile.read(dir.resolve("eval")).stream())
        .flatMap(EvaluationLine::evaluation)
        .ifPresent(
            scores -> {
              scores
                  .accuracy()
                  .ifPresent(
                      accuracy ->
                          text.append(
                              String.format(Locale.ROOT, "Test accuracy %.4f. ", accuracy)));
              text.append(String.format(Locale.ROOT, "Test loss %.4g. ", scores.loss()));
            });
    return text
        + "It ran from %s for %s, on %s."
            .formatted(
                started,
                Html.duration((double) Duration.between(started, last).toSeconds()),
                Provenance.machineText(run.getAsJsonObject("machine")));
  }

  private void figures(Html page) throws IOException {
    if (run.has(Provenance.ENDED)) {
      for (Path file :
          files(dir.resolve("plots")).filter(one -> one.toString().endsWith(".svg")).toList()) {
        page.figure(MoreFiles.getNameWithoutExtension(file), Files.readAllBytes(file));
      }
      return;
    }
    try {
      new Plots(dir, "", RunChange.all(run))
          .figures(RunCurves.read(dir.resolve("metrics.csv"), Optional.of(dir.resolve("eval"))))
          .forEach((name, figure) -> page.figure(name, FigureFile.svg(name, figure)));
    } catch (UserException e) {
      page.paragraph(Html.text(e.getMessage()));
    }
  }

  private static Stream<Path> files(Path folder) throws IOException {
    return Files.isDirectory(folder)
        ? MoreFiles.listFiles(folder).stream().filter(Files::isRegularFile).sorted()
        : Stream.empty();
  }

  private void workers(Html page) throws IOException {
    List<List<String>> rows = new ArrayList<>();
    for (String line : Files.readAllLines(dir.resolve("workers.csv"))) {
      List<String> row = new ArrayList<>(Splitter.on(',').splitToList(line.replace('_', ' ')));
      row.addAll(
          1,
          rows.isEmpty()
              ? List.of("role", "excluded when")
              : List.of(
                  role(Integer.parseInt(row.get(0))),
                  timeline(excluded.getOrDefault(Integer.valueOf(row.get(0)), new BitSet()))));
      rows.add(row);
    }
    page.table(
        "Workers",
        rows.remove(0),
        rows.stream()
            .map(
                row ->
                    row.stream()
                        .map(
                            text ->
                                text.contains(" steps ")
                                    ? new Html.Part("<samp>" + Html.text(text).markup() + "</samp>")
                                    : Html.text(text))
                        .toList())
            .toList());
    page.paragraph(
        Html.text(
            "The bars go from the first step to the last. Each shows how often the defence left the worker out. Coordinate-wise rules like median leave nobody out entirely."));
  }

  private String role(int worker) {
    if (!identity.get("byzantine-ids").isJsonArray()) {
      return "changing";
    }
    return Stream.of("byzantine-ids", "local-attack-ids")
            .anyMatch(
                key ->
                    identity.get(key) instanceof JsonArray ids
                        && ids.contains(new JsonPrimitive(worker)))
        ? "Byzantine"
        : "honest";
  }

  private String timeline(BitSet when) {
    if (when.isEmpty()) {
      return "never";
    }
    StringBuilder bars = new StringBuilder();
    int width = (steps - 1) / STRETCHES + 1;
    for (int from = 0; from < steps; from += width) {
      int to = Math.min(steps, from + width);
      bars.append(
          BARS.charAt(
              (int)
                  Math.ceil(
                      (BARS.length() - 1.0) * when.get(from, to).cardinality() / (to - from))));
    }
    return "%s steps %d to %d".formatted(bars, when.nextSetBit(0) + 1, when.length());
  }
}
