package dev.garrison.spark;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.types.StructType;

/** Reads what a run has concluded from its {@code outcome.json}. */
record Findings(JsonNode outcome) {
  private static final int MAX_NAMED_SOURCES = 10;

  static Findings of(FittedRun run) {
    try {
      return new Findings(Json.parse(run.text("outcome.json")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  List<String> strings(String key) {
    return Json.strings(outcome.path(key));
  }

  /**
   * Returns the faulty sources if the run has sources, and otherwise the workers with a finding.
   */
  List<String> suspects() {
    return Json.strings(
        (outcome.has("sources") ? outcome.get("sources") : outcome).path("suspects"));
  }

  /** Returns the conclusions that are warnings on Spark, where nobody reads the run's summary. */
  List<String> verdicts() {
    List<String> lines = new ArrayList<>();
    if (outcome.at("/scores/useless").asDouble() > 0) {
      lines.add(
          "the model is useless: "
              + String.join("; ", strings("verdict-reasons"))
              + "; check the label and the inputs, and read the model's report");
    }
    int faulty = outcome.at("/sources/suspects").size();
    for (int rank = 0; rank < Math.min(faulty, MAX_NAMED_SOURCES); rank++) {
      JsonNode source = outcome.at("/sources/ranking").get(rank);
      lines.add(
          "source %s (%s rows) looks faulty: %s"
              .formatted(source.get("name"), source.get("rows"), source.get("evidence").asText()));
    }
    if (faulty > MAX_NAMED_SOURCES) {
      lines.add("%d sources look faulty in all; the model's sources list them".formatted(faulty));
    }
    int unjudged = unjudgedWorkers();
    boolean judges =
        !outcome.has("sources")
            && !outcome.at("/notes/defence").asText().contains("no worker is judged");
    if (unjudged > 0 && judges && outcome.path("workers").size() > 1) {
      lines.add(
          "%s of the workers were not judged, so the model's suspects may lack a liar; the run was too short, or compared too few proposals"
              .formatted(unjudged));
    }
    return lines;
  }

  private int unjudgedWorkers() {
    int count = 0;
    for (JsonNode worker : outcome.path("workers")) {
      if (!worker.path("compared").asBoolean() && !worker.hasNonNull("finding")) {
        count++;
      }
    }
    return count;
  }

  /** Returns the ranking of the sources, with the columns of {@code source-findings.csv}. */
  Dataset<Row> sources(SparkSession spark) {
    List<Row> rows = new ArrayList<>();
    for (JsonNode source : outcome.at("/sources/ranking")) {
      rows.add(
          RowFactory.create(
              rows.size() + 1,
              source.get("name").asText(),
              source.get("rows").asLong(),
              source.hasNonNull("worker") ? source.get("worker").asInt() : null,
              source.get("finding").asText(),
              source.get("faulty").asBoolean(),
              source.get("strength").asDouble(),
              source.get("agreement").asDouble(),
              source.get("evidence").asText(),
              source.path("held-out-rows").asLong(),
              source.hasNonNull("error") ? source.get("error").asDouble() : null));
    }
    return spark.createDataFrame(
        rows,
        StructType.fromDDL(
            "rank INT, source STRING, rows BIGINT, worker INT, finding STRING, faulty BOOLEAN, strength DOUBLE, agreement DOUBLE, evidence STRING, held_out_rows BIGINT, error DOUBLE"));
  }
}
