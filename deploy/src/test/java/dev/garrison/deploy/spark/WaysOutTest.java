package dev.garrison.deploy.spark;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Floats;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.experiments.inference.ExampleEncoder;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.training.TrainedModel;
import dev.garrison.runner.training.TrainedRun;
import dev.garrison.runner.training.Training;
import dev.garrison.runner.weights.StoredModel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tensorflow.Result;
import org.tensorflow.SavedModelBundle;
import org.tensorflow.Tensor;
import org.tensorflow.ndarray.StdArrays;
import org.tensorflow.types.TFloat32;

/**
 * Every way to a model gives the answers that its run scored. This module is the first that has
 * Spark's scorer too. Keras, PyTorch and a real Spark session have their turns in Python's tests,
 * under the name {@code scored_probabilities}.
 */
@Tag("gate")
class WaysOutTest {
  /** The ways add floats in different orders. An ignored bias shift is off by over 0.1. */
  private static final double TOLERANCE = 1e-5;

  private static final List<Row> TEST = rows(20, 1);

  @TempDir private Path dir;

  enum Kind {
    CORRECTED("label:ill,drop:clinic+note"),
    BY_SOURCE("label:ill,drop:note"),
    WITH_TEXT("label:ill,drop:clinic,text:note,text-buckets:64"),
    KEPT_BEST("label:ill,drop:clinic+note"),
    SCALED_LABEL("label:ill,drop:clinic+note,task:regression");

    final String reading;

    Kind(String reading) {
      this.reading = reading;
    }
  }

  private record Row(float x, String note, int clinic, int ill) {
    Map<String, Object> inputs() {
      return Map.of("x", x, "note", note);
    }
  }

  @ParameterizedTest
  @EnumSource
  void everyWayGivesTheScoredAnswers(Kind kind) throws IOException {
    Path run = dir.resolve("run");
    Path export = dir.resolve("export");
    double[] scored;
    try (TrainedRun trained = Training.fit(config(kind))) {
      String column = kind == Kind.SCALED_LABEL ? "predicted" : "probability_1";
      scored = column(Files.readString(dir.resolve("scored.csv")), column);
      assertAreTheRunsScores(kind, scored, trained.outcome());
      assertPredicts(scored, trained.model(), "in memory");
      trained.model().save(dir.resolve("saved"));
    }
    try (TrainedModel loaded = TrainedModel.load(run)) {
      loaded.save(dir.resolve("copy"));
    }
    for (String folder : List.of("run", "export", "saved", "copy")) {
      try (TrainedModel loaded = TrainedModel.load(dir.resolve(folder))) {
        assertPredicts(scored, loaded, folder);
      }
    }
    assertArrayEquals(scored, bySignature(export, kind), TOLERANCE, "signature raw");
    assertArrayEquals(scored, onSpark(run), TOLERANCE, "Spark");

    assertLaterFormatIsRefused(run.resolve("run.json"));
    assertLaterFormatIsRefused(export.resolve(Schema.FILE_NAME));
  }

  private RunConfig config(Kind kind) throws IOException {
    Path train = write("train.csv", rows(300, 0));
    Path test = write("test.csv", TEST);
    OptionValues options =
        OptionValues.parse(
                """
                {"model": "mlp,hidden:4", "nb-workers": 3, "nb-decl-byz-workers": 1, "max-step": 10,
                 "summary-delta": -1, "summary-period": -1}\
                """)
            .with("experiment", "csv,file:%s,test-file:%s,%s".formatted(train, test, kind.reading))
            .with("checkpoint-dir", dir.resolve("run").toString())
            .with("export-dir", dir.resolve("export").toString())
            .with("predictions", dir.resolve("scored.csv").toString());
    if (kind != Kind.SCALED_LABEL) {
      options = options.with("class-weights", "balanced-training");
    }
    if (kind == Kind.BY_SOURCE) {
      options = options.with("source", "clinic");
    } else if (kind == Kind.KEPT_BEST) {
      // An unchecked liar makes every step worse, so an early model is kept
      options =
          options.with(
              OptionValues.parse(
                  """
                  {"keep-best": true, "validation-share": 0.2, "validation-delta": 2,
                   "aggregator": "average", "learning-rate": 0.02,
                   "local-attack": "blind-inversion,factor:10", "nb-local-byz-workers": 1}\
                  """));
    }
    return RunConfig.of(options);
  }

  private static List<Row> rows(int count, long seed) {
    Random random = new Random(seed);
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int ill = i % 5 == 0 ? 1 : 0;
      String note = random.nextInt(3) <= ill ? "A bad cough" : "feels well in the café";
      rows.add(new Row(30 + 20 * ill + random.nextInt(160) / 4f, note, i % 3, ill));
    }
    return rows;
  }

  private Path write(String name, List<Row> rows) throws IOException {
    return Files.writeString(
        dir.resolve(name),
        rows.stream()
            .map(row -> "%s,%s,c%s,%s\n".formatted(row.x, row.note, row.clinic, row.ill))
            .collect(Collectors.joining("", "x,note,clinic,ill\n", "")));
  }

  /** Checks that the run is of its kind, and that the answers give the score that it reported. */
  private static void assertAreTheRunsScores(Kind kind, double[] answers, RunOutcome outcome) {
    double[] errors =
        IntStream.range(0, TEST.size())
            .mapToDouble(i -> Math.abs(TEST.get(i).ill - answers[i]))
            .toArray();
    if (kind == Kind.SCALED_LABEL) {
      double squared = Arrays.stream(errors).map(error -> error * error).average().orElseThrow();
      assertEquals(outcome.scores().get("rmse"), Math.sqrt(squared), TOLERANCE);
    } else {
      double loss = Arrays.stream(errors).map(error -> -Math.log1p(-error)).average().orElseThrow();
      assertEquals(outcome.scores().get("loss"), loss, TOLERANCE);
      assertTrue(outcome.notes().get("probabilities").startsWith("corrected"));
    }
    assertEquals(kind == Kind.BY_SOURCE, outcome.sources().isPresent());
    assertEquals(kind == Kind.KEPT_BEST, outcome.scoredStep().orElseThrow() < outcome.step());
  }

  /** Compares single rows, and the table that {@code garrison predict} writes. */
  private void assertPredicts(double[] scored, TrainedModel model, String way) throws IOException {
    boolean classifies = model.schema().shape().isClassification();
    double[] single =
        TEST.stream()
            .map(row -> model.predict(row.inputs()))
            .mapToDouble(answer -> classifies ? answer.probabilities()[1] : answer.value())
            .toArray();
    assertArrayEquals(scored, single, TOLERANCE, way);
    StringBuilder table = new StringBuilder();
    model.writeCsv(dir.resolve("test.csv"), "", table);
    assertArrayEquals(
        scored,
        column(table.toString(), classifies ? "probability_1" : "prediction"),
        TOLERANCE,
        way);
  }

  private static double[] column(String csv, String name) {
    List<List<String>> rows = csv.lines().map(line -> List.of(line.split(",", -1))).toList();
    int position = rows.get(0).indexOf(name);
    return rows.stream()
        .skip(1)
        .mapToDouble(row -> Double.parseDouble(row.get(position)))
        .toArray();
  }

  private static double[] bySignature(Path export, Kind kind) {
    Map<String, Tensor> inputs = new HashMap<>();
    inputs.put("x", TFloat32.vectorOf(Floats.toArray(TEST.stream().map(Row::x).toList())));
    if (kind == Kind.WITH_TEXT) {
      inputs.put("note", TFloat32.tensorOf(StdArrays.ndCopyOf(encodedNotes(export))));
    }
    boolean classifies = kind != Kind.SCALED_LABEL;
    try (SavedModelBundle bundle = SavedModelBundle.load(export.toString(), "serve");
        Result result = bundle.function("raw").call(inputs)) {
      TFloat32 answers =
          (TFloat32) result.get(classifies ? "probabilities" : "prediction").orElseThrow();
      return IntStream.range(0, TEST.size())
          .mapToDouble(i -> classifies ? answers.getFloat(i, 1) : answers.getFloat(i))
          .toArray();
    } finally {
      inputs.values().forEach(Tensor::close);
    }
  }

  /** The signature takes a text as its vector, which follows x among the encoded inputs. */
  private static float[][] encodedNotes(Path export) {
    Path schema = export.resolve(Schema.FILE_NAME);
    try (ExampleEncoder encoder =
        new ExampleEncoder(Schema.read(schema), SchemaAnnotations.read(schema))) {
      return TEST.stream()
          .map(row -> encoder.encode(row.inputs()))
          .map(all -> Arrays.copyOfRange(all, 1, all.length))
          .toArray(float[][]::new);
    }
  }

  private static double[] onSpark(Path run) throws IOException {
    RowModel model =
        new RowModel(
            Files.readString(run.resolve(Schema.FILE_NAME)),
            Files.readAllBytes(run.resolve(StoredModel.GRAPH)),
            WeightsMain.read(run));
    Function<byte[], double[]> scorer = model.open(cells("x", "NUMBER", "note", "TEXT"));
    return TEST.stream()
        .map(row -> scorer.apply(cells(row.x, row.note)))
        .mapToDouble(answer -> answer[answer.length - 1])
        .toArray();
  }

  /** Encodes numbers and strings as {@code BinaryCells} describes. */
  private static byte[] cells(Object... values) {
    ByteBuffer row = ByteBuffer.allocate(256);
    for (Object value : values) {
      if (value instanceof Number number) {
        row.put((byte) 1).putDouble(number.doubleValue());
      } else {
        byte[] text = value.toString().getBytes(UTF_8);
        row.put((byte) 3).putInt(text.length).put(text);
      }
    }
    return Arrays.copyOf(row.array(), row.position());
  }

  private static void assertLaterFormatIsRefused(Path file) throws IOException {
    Files.writeString(
        file, Files.readString(file).replaceFirst("\"format\": \\d+", "\"format\": 99"));
    UserException refusal =
        assertThrows(UserException.class, () -> TrainedModel.load(file.getParent()));
    assertTrue(refusal.getMessage().contains("upgrade Garrison"), refusal::getMessage);
  }
}
