package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.garrison.core.state.State;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.records.EventRecords;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.results.records.Point;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.state.CheckpointStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** What a run's folder says of its steps, in all its files. */
public final class RunFiles {
  private RunFiles() {}

  /** Splits a command line at its spaces. */
  public static String[] words(String text, String... more) {
    return Stream.concat(Stream.of(text.split(" ", -1)), Stream.of(more)).toArray(String[]::new);
  }

  /** The parameters that a step left, as they are on the disk. */
  public static byte[] parameters(Path dir, long step) throws IOException {
    return Files.readAllBytes(dir.resolve("model.ckpt-" + step + ".data-00000-of-00001"));
  }

  /** What the run says that it is, in run.json. */
  public static JsonObject identity(Path dir) throws IOException {
    return JsonParser.parseString(Files.readString(dir.resolve("run.json")))
        .getAsJsonObject()
        .getAsJsonObject("identity");
  }

  /** All that the latest checkpoint remembers. */
  public static Map<String, float[]> vectors(Path dir) throws IOException {
    try (Checkpoint checkpoint = new CheckpointStore(dir, 3, 1).latest().orElseThrow()) {
      Map<String, float[]> all = new TreeMap<>();
      checkpoint
          .vectors()
          .forEach((name, vector) -> {
            float[] values = new float[vector.dimension()];
            vector.copyTo(values);
            all.put(name, values);
          });
      State typed = new State();
      checkpoint.values().forEach(typed::putJson);
      all.putAll(typed.toArrays());
      return all;
    }
  }

  /**
   * Fails unless every file has every step once, in order, and all say the same.
   *
   * @param last the run's last step, a multiple of both numbers
   * @param participants workers that take part in a step
   * @param evaluated steps between evaluations
   * @param summarized steps between summaries
   */
  public static void assertAgree(
      Path dir, long last, int participants, int evaluated, int summarized) throws IOException {
    List<Point> losses = new ArrayList<>();
    MetricsFile.read(
        dir.resolve("metrics.csv"),
        row -> losses.add(new Point(row.step(), (float) row.meanHonestLoss())));
    assertEquals(LongStream.rangeClosed(1, last).boxed().toList(), steps(losses), "metrics.csv");

    List<String> workers = Files.readAllLines(dir.resolve("workers.csv"));
    long there = 0;
    for (String row : workers.subList(1, workers.size())) {
      String[] cells = row.split(",", -1);
      there += Long.parseLong(cells[1]) + Long.parseLong(cells[3]);
    }
    assertEquals(last * participants, there, "workers.csv: " + workers);

    List<Point> tests = new ArrayList<>();
    for (String text : Files.readAllLines(dir.resolve("eval"))) {
      // Not as EvaluationFile reads it, which forgives
      tests.add(new Point(Long.parseLong(text.split("\t", -1)[1]), 0));
    }
    assertEquals(multiples(0, last, evaluated), steps(tests), "eval");

    SortedMap<String, List<Point>> curves = EventRecords.curves(dir);
    assertEquals(
        EvaluationFile.read(dir.resolve("eval")).stream()
            .map(line ->
                new Point(line.step(), line.metrics().get(EvaluationLine.LOSS).floatValue()))
            .toList(),
        curves.get("evaluation/loss"));
    assertEquals(
        losses.stream()
            .filter(point -> point.step() == 1 || point.step() % summarized == 0)
            .toList(),
        curves.get("train/mean-honest-loss"));
  }

  private static List<Long> steps(List<Point> points) {
    return points.stream().map(Point::step).toList();
  }

  private static List<Long> multiples(long first, long last, int of) {
    return LongStream.rangeClosed(first, last).filter(step -> step % of == 0).boxed().toList();
  }
}
