package dev.garrison.tools.predict;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.protobuf.TextFormat;
import dev.garrison.core.UserException;
import dev.garrison.core.files.FileDigests;
import dev.garrison.experiments.ModelExport;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.results.votes.EnsembleFile;
import dev.garrison.results.votes.VoteScores;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.training.TrainedRun;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import dev.garrison.testing.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tensorflow.proto.MetaGraphDef;
import org.tensorflow.proto.SignatureDef;
import org.tensorflow.proto.TensorInfo;

class VotedPredictionTest {
  @TempDir private Path folder;
  private Path input;

  private Path houses(int rows) throws IOException {
    Random random = new Random(rows);
    List<String> lines = new ArrayList<>(List.of("area,town,price,kind"));
    for (int i = 0; i < rows; i++) {
      int area = 1000 + random.nextInt(100);
      double price = 20 * area + 300 * (i % 3) + 200 * random.nextGaussian();
      lines.add(
          (i % 17 == 5 ? "" : area)
              + ",t"
              + i % 3
              + ","
              + price
              + ","
              + (price > 21_300 ? "dear" : "cheap"));
    }
    return Files.write(folder.resolve(rows + ".csv"), lines);
  }

  /** Trains into the folders run and export, and returns the scores. */
  private Map<String, Double> ensemble(String label, int workers) throws IOException {
    input = houses(200);
    try (TrainedRun run =
        Training.fit(
            RunConfig.builder()
                .experiment(
                    "csv,missing:mean," + label + ",file:" + houses(400) + ",test-file:" + input)
                .workers(workers)
                .option("trainer", "ensemble")
                .option("nb-decl-byz-workers", "1")
                .steps(30)
                .learningRate("fixed,initial-rate:0.2")
                .quiet()
                .runDir(folder.resolve("run"))
                .option("export-dir", folder.resolve("export").toString())
                .build())) {
      assertThrows(UserException.class, run::model);
      return run.outcome().scores();
    }
  }

  private Outcome predict(String line) {
    try (Printed printed = new Printed()) {
      int status =
          Predict.run(
              Splitter.on(' ')
                  .splitToStream(line + " --input " + input)
                  .map(word -> word.replace("@", folder + "/"))
                  .toArray(String[]::new));
      return new Outcome(status, printed.out(), printed.err());
    }
  }

  private static double score(Outcome outcome, String key) {
    assertEquals(0, outcome.status(), outcome.err());
    return Double.parseDouble(outcome.err().replaceAll("(?s).* " + key + "=(\\S+).*", "$1"));
  }

  private static void assertSays(Outcome outcome, int status, String... texts) {
    assertEquals(status, outcome.status(), outcome.err());
    Stream.of(texts).forEach(text -> assertTrue(outcome.err().contains(text), outcome.err()));
  }

  @Test
  @Tag("gate")
  void anEnsemblePredictsAsItsRunScoredAndLeavesUncertifiedAnswersEmpty() throws IOException {
    Map<String, Double> scores = ensemble("label:kind,drop:price", 5);
    Outcome vote = predict("@run --keep town");
    assertEquals(scores.get("top1-X-acc"), score(vote, "accuracy"));
    assertEquals(scores.get(VoteScores.ACCURACY), score(vote, VoteScores.ACCURACY));
    assertEquals(scores.get(VoteScores.EXACT_FLOOR), score(vote, VoteScores.EXACT_FLOOR));
    assertTrue(
        vote.out()
            .matches(
                "town,prediction,lead,certified\n(t\\d,((cheap|dear),[1-5],true|,0,false)\n){200}"),
        vote.out());
    assertTrue(predict("@run --f 2").out().contains("\n,"));
    assertFalse(predict("@run --f 2 --uncertified").out().contains("\n,"));
    Files.writeString(input, "town\nt1\n");
    assertSays(predict("@run"), 2, "only 0 of 5 models", "lacks the column area");
    Files.writeString(folder.resolve("run").resolve(EnsembleFile.NAME), "{\"format\": 3}");
    assertSays(predict("@run"), 2, "upgrade Garrison");
  }

  @Test
  void aRegressionHasBoundsInTheLabelsUnits() throws IOException {
    Map<String, Double> scores = ensemble("label:price,drop:kind", 5);
    String report = Files.readString(folder.resolve("run/report.html"));
    assertTrue(report.contains("does not look for liars") && !report.contains("No faulty"));
    Outcome vote = predict("@run");
    assertTrue(vote.out().startsWith("prediction,low,high\n2"), vote.out());
    for (String key : List.of("rmse", VoteScores.RMSE)) {
      // Some hundreds, printed with six digits
      assertEquals(scores.get(key), score(vote, key), 0.01);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "a b c, --f: missing",
    "a b --f 1, at least 3 models",
    "a b ./a --f 1, given twice",
    "a b c --f 1 --trusted, --trusted",
    "a --allow-shared, goes with a vote",
    "a --uncertified, goes with a vote",
    "a b c --f 1 --classes x x, each once"
  })
  void refusesMistakesBeforeAnyModelRuns(String line, String message) {
    assertSays(predict(line), 2, message);
  }

  private static ModelClaims claims(ModelClaims.Origin origin, String... classes) {
    return new ModelClaims(
        "y", List.of(classes), true, List.of("x"), List.of("x"), origin, List.of());
  }

  @Test
  void aLiarCannotRemoveAClassThatHalfOfTheHonestModelsLack() {
    ModelClaims all = claims(ModelClaims.Origin.UNKNOWN, "a", "b", "rare");
    ModelClaims some = claims(ModelClaims.Origin.UNKNOWN, "a", "b");
    for (ModelClaims liar :
        List.of(
            all,
            some,
            claims(ModelClaims.Origin.UNKNOWN, "z", "z"),
            claims(ModelClaims.Origin.UNKNOWN))) {
      assertEquals(
          all.classes(),
          CommonTask.of(List.of(liar, some, some, all, all), 5, 1, Optional.empty())
              .classes()
              .names());
    }
  }

  @Test
  void aLiarChangesNeitherTheClassesNorTheirOrder() {
    ModelClaims honest = claims(ModelClaims.Origin.UNKNOWN, "a", "10", "9");
    for (String listed : List.of("10 9 a", "9 a", "0 9 10 a")) {
      ModelClaims liar = claims(ModelClaims.Origin.UNKNOWN, listed.split(" "));
      CommonTask task = CommonTask.of(List.of(liar, honest, honest), 3, 1, Optional.empty());
      assertEquals(List.of("9", "10", "a"), task.classes().names());
      assertEquals(Optional.empty(), task.misfit(liar));
      assertEquals(listed.startsWith("0"), task.classes().votesFor(liar.classes())[0] < 0);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "w, '', '', are the same model",
    "v, d, '', the same examples",
    "v, '', w, from the weights of a"
  })
  void refusesModelsThatShareTrainingUnlessThatIsAllowed(
      String weights, String data, String start, String message) {
    List<Ballot> both =
        List.of(
            new Ballot("a", claims(new ModelClaims.Origin("w", "d", "s", "", false)), folder),
            new Ballot(
                "b", claims(new ModelClaims.Origin(weights, data, start, "", false)), folder));
    String said =
        assertThrows(UserException.class, () -> SharedTraining.check(both, false)).getMessage();
    assertTrue(said.contains(message) && said.contains("--allow-shared"), said);
    try (Printed printed = new Printed()) {
      SharedTraining.check(both, true);
      assertTrue(printed.err().contains(message), printed.err());
    }
  }

  @Test
  void aSharedStartGetsOnlyAWarningEvenIfALiarHandsItOver() {
    List<Ballot> ballots =
        Stream.of("a", "b", "public")
            .map(name ->
                new Ballot(
                    name,
                    claims(
                        new ModelClaims.Origin(
                            name, "", name.equals("public") ? "" : "public", "", false)),
                    folder))
            .toList();
    try (Printed printed = new Printed()) {
      SharedTraining.check(ballots, false);
      assertTrue(printed.err().contains("b started from another model"), printed.err());
      assertTrue(printed.err().contains("b started from the weights of public"), printed.err());
    }
  }

  @Test
  @Tag("gate")
  void aClassThatTheVoteLacksCountsAsWrongAndAnEmptyLabelIsLeftOut() throws IOException {
    Map<String, Double> scores = ensemble("label:kind,drop:price", 5);
    Files.writeString(
        input,
        Files.readString(input)
            + "1000,t1,0,free\n1000,t1,0,none\n1000,t1,0,\n1000,t1,0,NA\n".repeat(100));
    Outcome vote = predict("@run");
    assertSays(
        vote,
        0,
        "classes are \"cheap\", \"dear\"",
        "leave out 200 examples",
        "200 examples have a class that the vote lacks",
        "least certified accuracy is \"free\"");
    for (String key : List.of(VoteScores.ACCURACY, VoteScores.EXACT_FLOOR)) {
      assertEquals(scores.get(key) / 2, score(vote, key));
    }
    assertEquals(0, score(vote, VoteScores.WORST_RECALL));
    Files.writeString(input, "area,town,kind\n1000,t1,free\n");
    assertEquals(0, score(predict("@run"), "accuracy"));
    assertSays(predict("@run --classes a b"), 2, "none of the vote's classes");
  }

  @Test
  @Tag("process")
  @Tag("gate")
  void linksIntoAnotherModelAreAMissingVoteAndARefusalGivesEveryReason() throws IOException {
    ensemble("label:kind,drop:price", 3);
    Path links = Files.createDirectory(folder.resolve("links"));
    for (String name : List.of(Schema.FILE_NAME, "saved_model.pb", "variables")) {
      Files.createSymbolicLink(links.resolve(name), links.relativize(file(0, name)));
    }
    assertSays(
        predict("@export/worker-0 @links @absent --f 1"),
        2,
        "only 1 of 3 models",
        "links: its files lead outside its folder",
        "absent: no such folder");
    // A user may keep all models elsewhere, and a liar may guess where.
    Files.createSymbolicLink(folder.resolve("stored"), file(0, ""));
    assertSays(predict("@stored @links --f 0"), 0, "links are the same model", "200 of 200");
  }

  @Test
  @Tag("process")
  @Tag("long")
  @EnabledOnOs(OS.LINUX)
  void aModelVotesUnderALargeStackLimit() throws IOException, InterruptedException {
    ensemble("label:kind,drop:price", 3);
    ProcessBuilder command =
        OwnJvm.brief(
            Predict.class, file(0, "").toString(), "--f", "0", "--input", input.toString());
    command.command().addAll(0, List.of("/bin/sh", "-c", "ulimit -s 524288; exec \"$@\"", "sh"));
    Path log = folder.resolve("log");
    int status = command.redirectErrorStream(true).redirectOutput(log.toFile()).start().waitFor();
    assertEquals(0, status, Files.readString(log));
  }

  @Test
  void whatAModelClaimsOfItselfCostsAtMostItsOwnVote() {
    Ballot liar = new Ballot("a", claims(new ModelClaims.Origin("w", "", "w", "", true)), folder);
    assertDoesNotThrow(() -> SharedTraining.check(List.of(liar), false));
    assertTrue(SharedTraining.misfit(liar).isPresent());
  }

  @Test
  @Tag("process")
  @Tag("gate")
  void neitherALinkToAnotherModelNorAJointModelStopsTheVote() throws IOException {
    ensemble("label:kind,drop:price", 3);
    Files.createSymbolicLink(folder.resolve("link"), file(0, ""));
    Path home = Files.createDirectory(folder.resolve("home"));
    Files.writeString(home.resolve("site.json"), "{}");
    Files.move(file(1, ""), home.resolve("model"));
    Files.createSymbolicLink(
        home.resolve(Schema.FILE_NAME), Files.createFile(folder.resolve("votes.csv")));
    assertSays(
        predict("@export/worker-0 @link @home --f 1 --allow-shared --output @votes.csv"),
        0,
        "link are the same model",
        "home is a missing vote: several parties");
  }

  @Test
  @Tag("gate")
  void findsWhereAModelCameFromInItsRunAndItsHome() throws IOException {
    ensemble("label:kind,drop:price", 3);
    Schema schema = Schema.read(file(0, Schema.FILE_NAME));
    Path joint = folder.resolve("joint");
    Training.run(
        RunConfig.builder()
            .option("schema", file(0, Schema.FILE_NAME).toString())
            .option("site-data", "csv,file:" + houses(50), "csv,file:" + houses(60))
            .option("init-from", file(0, "").toString())
            .workers(2)
            .aggregator("average")
            .steps(1)
            .quiet()
            .runDir(joint)
            .build());
    ModelClaims.Origin origin = ModelClaims.Origin.of(joint, schema);
    assertTrue(origin.joint() && !origin.data().isEmpty());
    assertEquals(ModelClaims.Origin.of(file(0, ""), schema).weights(), origin.start());

    Path home = Files.createDirectories(folder.resolve("home/earlier/1")).getParent().getParent();
    Files.writeString(home.resolve("site.json"), "{}");
    Path model = file(0, "");
    for (String name : List.of("model", "fine-tuned", "earlier/1/model", "trained-alone")) {
      model = Files.move(model, home.resolve(name));
      assertEquals(
          !name.equals("trained-alone"), ModelClaims.Origin.of(model, schema).joint(), name);
    }
  }

  private Path file(int worker, String name) {
    return EnsembleFile.exportOf(folder.resolve("export"), worker).resolve(name);
  }

  private void replaceInSchema(int worker, String old, String replacement) throws IOException {
    Path file = file(worker, Schema.FILE_NAME);
    Files.writeString(file, Files.readString(file).replace(old, replacement));
    Files.deleteIfExists(file.resolveSibling(FileDigests.FILE));
  }

  /**
   * Adds to a model's output the sum of a square of equal values, multiplied by itself some times.
   */
  private void addSum(int worker, int side, String value, int products) throws IOException {
    Path file = file(worker, "saved_model.pb");
    var model = org.tensorflow.proto.SavedModel.parseFrom(Files.readAllBytes(file)).toBuilder();
    MetaGraphDef.Builder meta = model.getMetaGraphsBuilder(0);
    SignatureDef signature = meta.getSignatureDefOrThrow("serving_default");
    TensorInfo output = signature.getOutputsOrThrow(ModelExport.PROBABILITIES);
    String constant =
        "node {name: '%s' op: 'Const' attr {key: 'dtype' value {type: %s}} attr {key: 'value' value {tensor {dtype: %<s %s}}}}";
    String binary =
        "node {name: '%s' op: '%s' input: ['%s', '%s'] attr {key: 'T' value {type: DT_FLOAT}}}";
    StringBuilder nodes =
        new StringBuilder()
            .append(
                constant.formatted(
                    "sides", "DT_INT32", "tensor_shape {dim {size: 2}} int_val: " + side))
            .append(
                constant.formatted(
                    "axes", "DT_INT32", "tensor_shape {dim {size: 2}} int_val: [0, 1]"))
            .append(constant.formatted("cell", "DT_FLOAT", "float_val: " + value))
            .append(binary.formatted("square0", "Fill", "sides", "cell"));
    for (int k = 0; k < products; k++) {
      nodes.append(binary.formatted("square" + (k + 1), "MatMul", "square" + k, "square" + k));
    }
    nodes
        .append(binary.formatted("total", "Sum", "square" + products, "axes"))
        .append(binary.formatted("spoilt", "AddV2", output.getName(), "total"));
    TextFormat.merge(nodes, meta.getGraphDefBuilder());
    meta.putSignatureDef(
        "serving_default",
        signature.toBuilder()
            .putOutputs(ModelExport.PROBABILITIES, output.toBuilder().setName("spoilt:0").build())
            .build());
    Files.write(file, model.build().toByteArray());
    Files.deleteIfExists(file.resolveSibling(FileDigests.FILE));
  }

  /** Each of the eleven models starts a JVM, which takes over 10 s in all. */
  @Test
  @Tag("process")
  @Tag("gate")
  @EnabledOnOs(OS.LINUX)
  void hostileModelsAreNamedMissingVotes() throws IOException {
    ensemble("label:kind,drop:price", 11);
    Files.writeString(file(0, "saved_model.pb"), "damaged");
    Files.delete(file(0, FileDigests.FILE));
    replaceInSchema(1, "cheap", "low");
    replaceInSchema(1, "dear", "pricey");
    replaceInSchema(2, "area", "volume");
    addSum(3, 1, "nan", 0);
    addSum(4, 18_000, "0.5", 0);
    Outcome vote =
        predict(
            IntStream.range(0, 11)
                    .mapToObj(id -> "@export/worker-" + id + " ")
                    .collect(Collectors.joining())
                + "--f 1 --model-memory 1024");
    assertSays(
        vote,
        0,
        "worker-0 is a missing vote: the graph is damaged",
        "worker-1 is a missing vote on 200 of the examples: it answers another class",
        "lacks the column volume",
        "worker-3 is a missing vote: all its answers are NaN",
        "worker-4 is a missing vote: it needs more than 1024 MB");
    assertTrue(score(vote, "accuracy") > 0.8, vote.err());
    // Six votes less five missing ones
    assertTrue(vote.out().contains("cheap,1,true") && !vote.out().contains(",2,"), vote.out());
  }

  @Test
  @Tag("process")
  @Tag("long")
  void anExportVotesLikeItsRunAndAModelThatHangsIsEnded() throws IOException {
    ensemble("label:kind,drop:price", 3);
    assertEquals(predict("@run").out(), predict("@export").out());
    addSum(0, 3000, "0.5", 2000);
    assertSays(predict("@export/worker-0 --f 0 --model-timeout 5"), 2, "did not finish within 5 s");
    assertTrue(
        ProcessHandle.current()
            .children()
            .noneMatch(child -> child.info().commandLine().orElse("").contains(folder.toString())));
  }
}
