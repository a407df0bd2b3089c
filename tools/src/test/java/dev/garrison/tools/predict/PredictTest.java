package dev.garrison.tools.predict;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunConfigBuilder;
import dev.garrison.runner.training.RunResult;
import dev.garrison.runner.training.TrainedModel;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.Printed;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tensorflow.Result;
import org.tensorflow.SavedModelBundle;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TString;

class PredictTest {
  @TempDir static Path shared;
  @TempDir Path folder;
  private static Path run;
  private static Path export;
  private static Path test;
  private static RunResult result;

  /** The price follows from area and town, and the kind from the price. */
  private static Path houses(Path file, int rows) throws IOException {
    Random random = new Random(rows);
    List<String> lines = new ArrayList<>(List.of("area,town,price,kind"));
    for (int i = 0; i < rows; i++) {
      int area = 1000 + random.nextInt(100);
      double price = 2000 * area + 30_000 * (i % 3) + 0.5;
      lines.add(area + ",t" + i % 3 + "," + price + "," + (price > 2_130_000 ? "dear" : "cheap"));
    }
    return Files.write(file, lines);
  }

  private static RunConfigBuilder config(String experiment, Path dir) {
    return RunConfig.builder()
        .experiment(experiment)
        .aggregator("average")
        .workers(1)
        .steps(30)
        .learningRate("fixed,initial-rate:0.1")
        .evaluateEvery(-1)
        .quiet()
        .runDir(dir);
  }

  @BeforeAll
  static void trainAndDeleteTheData() throws IOException {
    run = shared.resolve("run");
    export = shared.resolve("export");
    test = houses(shared.resolve("test.csv"), 1100);
    Path train = houses(shared.resolve("train.csv"), 90);
    result =
        Training.run(
            config("csv,label:kind,drop:price,file:" + train + ",test-file:" + test, run)
                .option("export-dir", export.toString())
                .build());
    Files.delete(train);
  }

  private List<List<String>> predict(Path model, Path input) throws IOException {
    Path output = folder.resolve("out.csv");
    try (Printed printed = new Printed()) {
      assertEquals(
          0, Predict.run("" + model, "--input", "" + input, "--output", "" + output), printed::err);
    }
    return cells(output);
  }

  private static List<List<String>> cells(Path file) throws IOException {
    return Files.readAllLines(file).stream().map(Splitter.on(',')::splitToList).toList();
  }

  private void assertRefused(String cause, Path model, Path input) throws IOException {
    Path output = Files.writeString(folder.resolve("kept.csv"), "kept");
    try (Printed printed = new Printed()) {
      assertEquals(
          2, Predict.run("" + model, "--input", "" + input, "--output", "" + output), printed::err);
      assertTrue(printed.err().contains(cause), printed::err);
    }
    assertEquals("kept", Files.readString(output));
    try (Stream<Path> files = Files.list(folder)) {
      assertTrue(files.noneMatch(file -> file.toString().endsWith(".tmp")));
    }
  }

  private static void assertScore(RunResult expected, List<String> truth, List<List<String>> rows) {
    assertEquals(truth.size() + 1, rows.size());
    double right = 0;
    double loss = 0;
    for (int i = 0; i < truth.size(); i++) {
      List<String> row = rows.get(i + 1);
      right += row.get(0).equals(truth.get(i)) ? 1 : 0;
      loss -=
          Math.log(Double.parseDouble(row.get(rows.get(0).indexOf("probability_" + truth.get(i)))));
    }
    assertEquals(expected.evaluation().accuracy().orElseThrow(), right / truth.size());
    assertEquals(expected.evaluation().loss(), loss / truth.size(), 1e-4);
  }

  @Test
  void anExampleOfSmallNumbersDoesNotMoveAnArraysColumns() throws IOException {
    Path input =
        Files.writeString(
            folder.resolve("rows.csv"), "0,1,2,label\n" + "1,5,9,a\n4,3,7,b\n2,8,6,a\n".repeat(10));
    Path model = folder.resolve("model");
    Training.run(config("csv,header:true,label:label,file:" + input, model).build());
    for (String first : List.of("2,0,1", "100,0,5")) {
      Files.writeString(input, "area,heat,wind\n" + first + "\n4,3,7\n");
      assertRefused("line 1 names", model, input);
      assertRefused("named by their positions", model, input);
    }
    List<List<String>> expected = predict(model, Files.writeString(input, "0,1,2\n4,3,7\n"));
    for (String doubtful : List.of("2,0,1\n7,4,3\n", "area,heat,wind\n0,1,2\n4,3,7\n")) {
      assertEquals(expected, predict(model, Files.writeString(input, doubtful)));
      try (Printed printed = new Printed()) {
        assertEquals(0, Predict.run("" + model, "--input", "" + input));
        assertTrue(printed.err().contains("if it is an example, say header:false"), printed::err);
      }
    }
  }

  @Test
  void aRunAndItsExportGiveTheRunsScore() throws IOException {
    List<List<String>> rows = predict(run, test);
    assertEquals(List.of("prediction", "probability_cheap", "probability_dear"), rows.get(0));
    assertScore(result, cells(test).stream().skip(1).map(row -> row.get(3)).toList(), rows);
    assertEquals(rows, predict(export, test));
  }

  @Test
  void columnsAreFoundByNameInAFileAMapAndTheRawSignature() throws IOException {
    List<List<String>> rows =
        predict(
            run, Files.writeString(folder.resolve("new.csv"), "town,id,area\nt2,7,1090\nnew,8,\n"));
    try (TrainedModel model = TrainedModel.load(export);
        SavedModelBundle bundle = SavedModelBundle.load(export.toString(), "serve");
        TFloat32 areas = TFloat32.vectorOf(1090, Float.NaN);
        TString towns = TString.vectorOf("t2", "new");
        Result raw = bundle.function("raw").call(Map.of("area", areas, "town", towns))) {
      assertEquals("dear", rows.get(1).get(0));
      assertEquals(
          Float.parseFloat(rows.get(1).get(1)),
          model.predict(Map.of("area", 1090, "town", "t2")).probabilities()[0],
          1e-6);
      for (int i = 0; i < 2; i++) {
        assertEquals(
            rows.get(i + 1).get(0), ((TString) raw.get("prediction").orElseThrow()).getObject(i));
        assertEquals(
            Float.parseFloat(rows.get(i + 1).get(1)),
            ((TFloat32) raw.get("probabilities").orElseThrow()).getFloat(i, 0),
            1e-5);
      }
    }
  }

  @Test
  void aWordThatWasConstantMovesNoPrediction() throws IOException {
    Path table =
        Files.writeString(
            folder.resolve("t.csv"), "town,x,y\n" + "A,1,no\nA,2,yes\nA,3,yes\n".repeat(20));
    Path model = folder.resolve("export");
    Training.run(
        config("csv,label:y,file:" + table, folder.resolve("run"))
            .option("export-dir", model.toString())
            .build());
    List<List<String>> rows = predict(model, Files.writeString(table, "town,x\nA,1\nB,1\n"));
    assertEquals(rows.get(1), rows.get(2));
    try (SavedModelBundle bundle = SavedModelBundle.load(model.toString(), "serve");
        TFloat32 x = TFloat32.vectorOf(1);
        TString town = TString.vectorOf("B");
        Result raw = bundle.function("raw").call(Map.of("x", x, "town", town))) {
      assertEquals(
          Float.parseFloat(rows.get(1).get(1)),
          ((TFloat32) raw.get("probabilities").orElseThrow()).getFloat(0, 0),
          1e-5);
    }
  }

  @Test
  void keptColumnsStandInFrontOfTheirPredictions() throws IOException {
    List<List<String>> plain = predict(run, test);
    List<List<String>> input = cells(test);
    Outcome kept =
        Outcome.of(() -> Predict.run("" + run, "--input", "" + test, "--keep", "price", "1"));
    assertEquals(
        IntStream.range(0, input.size())
            .mapToObj(i ->
                input.get(i).get(2)
                    + ","
                    + input.get(i).get(1)
                    + ","
                    + String.join(",", plain.get(i)))
            .toList(),
        kept.out().lines().toList());
    Path odd =
        Files.writeString(
            folder.resolve("odd.csv"),
            "id,prediction,area,town\n\"=1,2\",x,1000,t1\n007,x,1000,t1\n");
    String out = Outcome.of(() -> Predict.run("" + run, "--input", "" + odd, "--keep", "id")).out();
    assertTrue(out.contains("\n\"=1,2\",cheap") && out.contains("\n007,cheap"), out);
    for (String column : List.of("absent", "prediction")) {
      assertEquals(
          2,
          Outcome.of(() -> Predict.run("" + run, "--input", "" + odd, "--keep", column)).status());
    }
  }

  @Test
  void aRunsOwnPredictionsNameTheirLinesAndClasses() throws IOException {
    Path table = houses(folder.resolve("all.csv"), 90);
    Path own = folder.resolve("own.csv");
    Training.run(
        config("csv,label:town,file:" + table, folder.resolve("run"))
            .option("predictions", own.toString())
            .build());
    List<List<String>> predicted = predict(folder.resolve("run"), table);
    List<List<String>> rows = cells(own);
    assertEquals(
        "example,target,predicted,source,target_name,predicted_name,probability_t0,probability_t1,probability_t2",
        String.join(",", rows.get(0)));
    for (List<String> row : rows.subList(1, 19)) {
      int index = Integer.parseInt(row.get(3)) - 1;
      assertEquals(List.of("t" + row.get(1), "t" + row.get(2)), row.subList(4, 6));
      assertEquals(
          List.of(cells(table).get(index).get(1), predicted.get(index).get(0)), row.subList(4, 6));
      assertEquals(
          Double.parseDouble(predicted.get(index).get(3)),
          Double.parseDouble(row.get(8)),
          1e-6,
          "a float's rounding");
    }
  }

  @Test
  void badInputLeavesTheOutputAsItWas() throws IOException {
    Path table = folder.resolve("new.csv");
    assertRefused("no such file", run, table);
    assertRefused("town", run, Files.writeString(table, "area,x\n1000,1\n"));
    assertRefused(
        "line 2002",
        run,
        Files.writeString(table, "area,town\n" + "1000,t1\n".repeat(2000) + "big,t1\n"));
    assertRefused("give a table", run, folder);
    assertRefused("neither a run nor an export", folder, test);
    assertRefused("this command reads that file", run, folder.resolve("kept.csv"));
  }

  @Test
  void initFromReadsTheSameColumnsInAnotherOrderByItsSchema() throws IOException {
    Path table =
        Files.write(
            folder.resolve("other.csv"),
            cells(test).stream().map(row -> String.join(",", Lists.reverse(row))).toList());
    RunConfigBuilder other =
        config("csv,label:kind,drop:price,file:" + table, folder).withoutFiles().initFrom(run);
    double loss = Training.run(other.build()).evaluation().loss();
    String schema = "schema:" + run.resolve("schema.json");

    other.experiment("csv,label:kind,drop:price,file:" + table + "," + schema);
    assertEquals(Training.run(other.build()).evaluation().loss(), loss);
    assertTrue(loss < result.evaluation().loss());
  }

  @Test
  @Tag("gate")
  void aRegressionAnswersInTheLabelsUnitsEvenWithoutItsSchema() throws IOException {
    Path train = houses(folder.resolve("train.csv"), 90);
    Path dir = folder.resolve("run");
    Path own = folder.resolve("own.csv");
    RunResult trained =
        Training.run(
            config("csv,label:price,drop:kind,file:" + train + ",test-file:" + test, dir)
                .option("predictions", own.toString())
                .build());
    List<List<String>> rows = predict(dir, test);
    double price = Double.parseDouble(cells(test).get(1).get(2));
    assertEquals(List.of("prediction"), rows.get(0));
    Label.Value units = (Label.Value) Schema.read(dir.resolve("schema.json")).label();
    List<List<String>> truth = cells(test);
    double loss =
        IntStream.range(1, truth.size())
            .mapToDouble(i ->
                Double.parseDouble(rows.get(i).get(0)) - Double.parseDouble(truth.get(i).get(2)))
            .map(error -> Math.pow(error / units.scaling().deviation(), 2))
            .average()
            .orElseThrow();
    assertEquals(trained.evaluation().loss(), loss, 1e-6);
    assertEquals(List.of("0", "" + price, rows.get(1).get(0), "2"), cells(own).get(1));

    // As version 0.1 left its folders
    Files.delete(dir.resolve("schema.json"));
    Files.delete(dir.resolve("model.pb"));
    Files.delete(dir.resolve("digests.json"));
    assertEquals(rows, predict(dir, test));
    houses(train, 91);
    assertRefused("put them back unchanged", dir, test);
  }

  @Test
  @Tag("gate")
  void imagesOfAnySizeGiveTheRunsScore() throws IOException {
    Random random = new Random(1);
    List<String> truth = List.of("cat", "cat", "cat", "dog", "dog", "dog");
    for (String part : List.of("train", "val")) {
      for (int i = 0; i < truth.size(); i++) {
        BufferedImage image = new BufferedImage(5 + 7 * i, 31 - 5 * i, BufferedImage.TYPE_INT_RGB);
        image.setRGB(0, 0, image.getWidth(), image.getHeight(), random.ints(2000).toArray(), 0, 40);
        String format = i % 2 == 0 ? "png" : "jpg";
        ImageIO.write(
            image,
            format,
            Files.createDirectories(folder.resolve(part + "/" + truth.get(i)))
                .resolve(i + "." + format)
                .toFile());
      }
    }
    Path dir = folder.resolve("run");
    RunResult trained =
        Training.run(
            config("imagenet,image-size:8,model:logistic,batch-size:2,data-dir:" + folder, dir)
                .steps(2)
                .build());
    List<List<String>> rows = predict(dir, folder.resolve("val"));
    assertScore(trained, truth, rows);
    assertEquals("cat/1.jpg", rows.get(2).get(3));
    assertRefused("0.png: damaged", dir, Files.writeString(folder.resolve("0.png"), "text"));

    BufferedImage first = ImageIO.read(folder.resolve("val/cat/0.png").toFile());
    float[] pixels = first.getRaster().getPixels(0, 0, 5, 31, (float[]) null);
    assertEquals(
        Double.parseDouble(rows.get(1).get(1)),
        Double.parseDouble(predict(dir, npy("1, 31, 5, 3", pixels)).get(1).get(1)),
        1e-5);
    assertRefused("reshape it", dir, npy("1, 3, 31, 5", pixels));
    pixels[0] = 0.5f;
    assertRefused("leave them unscaled", dir, npy("1, 31, 5, 3", pixels));
  }

  private Path npy(String shape, float[] values) throws IOException {
    String header = "{'descr': '<f4', 'fortran_order': False, 'shape': (" + shape + "), }\n";
    ByteBuffer bytes =
        ByteBuffer.allocate(10 + header.length() + 4 * values.length)
            .order(ByteOrder.LITTLE_ENDIAN);
    bytes
        .put((byte) 0x93)
        .put("NUMPY".getBytes(UTF_8))
        .putShort((short) 1)
        .putShort((short) header.length())
        .put(header.getBytes(UTF_8))
        .asFloatBuffer()
        .put(values);
    return Files.write(folder.resolve("x.npy"), bytes.array());
  }
}
