package dev.garrison.runner.trainers.ensemble;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.primitives.Floats;
import dev.garrison.attacks.Attack;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.results.votes.EnsembleFile;
import dev.garrison.results.votes.PackedModels;
import dev.garrison.results.votes.VoteScores;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.scenarios.Stepper;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.training.ObservedRun;
import dev.garrison.runner.training.RunObserver;
import dev.garrison.runner.training.Training;
import dev.garrison.runner.transport.InProcess;
import dev.garrison.runner.weights.StoredModel;
import dev.garrison.testing.QuickCases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnsembleTrainerTest {
  private static final String USUAL =
      "--trainer ensemble --nb-workers 5 --f 1 --lr fixed,initial-rate:0.2 --no-progress --checkpoint-dir - --max-step 8 ";
  private static final String BLOBS =
      "--dataset blobs,features:4,classes:3,clusters:3,spread:2 --model jvm-logistic ";
  private static final String LIAR = " --nb-real-byz-workers 1 --byzantine-ids 0 --attack ";

  @TempDir private Path folder;

  private record Trained(
      List<Optional<List<Float>>> models, Map<String, Double> scores, List<String> warnings) {
    List<Optional<List<Float>>> honest() {
      return models.subList(1, models.size());
    }
  }

  private static OptionValues options(String line) {
    return Request.arguments(line.strip().split(" +"));
  }

  private static Trained train(String more) {
    List<Optional<List<Float>>> models = new ArrayList<>();
    RunObserver observer =
        new RunObserver() {
          @Override
          public void begin(ObservedRun run) {}

          @Override
          public void evaluated(long step, Parameters packed, Evaluation evaluation) {
            models.clear();
            IntStream.range(0, 5)
                .forEach(id -> models.add(PackedModels.read(packed, id, 5).map(Floats::asList)));
          }
        };
    try (Training training =
        Training.observed(
            Stepper.REGISTRY,
            RunConfig.of(options(USUAL).with(options(more))),
            new StopSignal(),
            observer)) {
      Map<String, Double> scores = training.scores(training.run());
      return new Trained(models, scores, training.outcome().warnings());
    }
  }

  @Test
  @Tag("gate")
  void noAttackChangesAnHonestModelOrBreaksTheCleanRunsBounds() {
    String trigger = ",columns:(0=3),target:1";
    String run =
        BLOBS
            + "--lr fixed,initial-rate:1 --worker-momentum 0.2 --partition dirichlet,alpha:5 --measure-attack backdoor"
            + trigger;
    Trained clean = train(run);
    assertTrue(clean.scores.get(VoteScores.ACCURACY) > 0.5, clean.scores::toString);
    int acted = 0;
    for (PluginDescription attack : Stepper.REGISTRY.list(Attack.KIND)) {
      if (attack.type().getPackage().equals(Attack.class.getPackage())) {
        String spec =
            attack.name()
                + switch (attack.name()) {
                  case "backdoor", "hidden-backdoor" -> trigger;
                  case "targeted-label-flip" -> ",source:0,target:1";
                  default -> "";
                };
        Trained attacked = train(run + LIAR + spec);
        assertEquals(clean.honest(), attacked.honest(), spec);
        assertTrue(
            attacked.scores.get("top1-X-acc") >= clean.scores.get(VoteScores.EXACT_FLOOR), spec);
        assertTrue(
            attacked.scores.get("attack-success") <= clean.scores.get(VoteScores.CEILING), spec);
        acted += clean.models.equals(attacked.models) ? 0 : 1;
      }
    }
    assertTrue(acted >= 40, "attacks that changed the liar's model: " + acted);
  }

  private String site(int seat, int rows, double unit) throws IOException {
    Random random = new Random(seat);
    List<String> lines = new ArrayList<>(List.of("age,town,dose,ill"));
    for (int i = 0; i < rows; i++) {
      double age = 50 + 10 * random.nextGaussian();
      lines.add(
          (i == 3 ? "" : age * unit)
              + ",t"
              + i % 2
              + ","
              + (age + random.nextGaussian()) * unit
              + ","
              + (age > 50));
    }
    return " csv,file:" + Files.write(folder.resolve(seat + ".csv"), lines);
  }

  /** The liar's table is the first, and alone decides the shared schema's scaling. */
  private String rehearsal(String label, int liarsRows, double liarsUnit) throws IOException {
    String liar = site(0, liarsRows, liarsUnit);
    String accept = ",accept:age+dose";
    Schema schema =
        Experiment.create(
                Stepper.REGISTRY,
                PluginSpec.parse(liar.strip() + ",missing:mean,label:" + label),
                new Seed(0))
            .schema();
    return "--schema "
        + Files.writeString(folder.resolve("schema.json"), schema.toJson())
        + " --test-data"
        + site(9, 50, 1)
        + " --site-data"
        + liar
        + site(1, 60, 1)
        + accept
        + site(2, 70, 1)
        + accept
        + site(3, 80, 1)
        + accept
        + site(4, 90, 1)
        + accept;
  }

  @ParameterizedTest
  @ValueSource(strings = {"ill", "dose"})
  @Tag("gate")
  void aLiarsUnitsAndSizeChangeNoHonestModel(String label) throws IOException {
    Trained clean = train(rehearsal(label, 60, 1));
    Trained absurd = train(rehearsal(label, 211, 1e9));
    assertTrue(clean.honest().stream().allMatch(Optional::isPresent));
    assertEquals(clean.honest(), absurd.honest());
    assertNotEquals(clean.models, absurd.models);
  }

  /** Trains with the recommended options, and returns the hash of each exported model. */
  private List<String> exported(String run, String name) {
    Path export = folder.resolve(name);
    Training.run(
        RunConfig.of(
            options(USUAL.replace("--lr fixed,initial-rate:0.2", run) + "--export-dir " + export)));
    return IntStream.range(0, 5)
        .mapToObj(id -> StoredModel.read(EnsembleFile.exportOf(export, id), 1).hash())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ill", "dose"})
  @Tag("gate")
  void neitherTheRecommendedStepsNorTheClassCorrectionLetALiarChangeAnHonestExport(String label)
      throws IOException {
    List<String> clean = exported(rehearsal(label, 60, 1), "clean");
    String run = rehearsal(label, 900, 1e9);
    Path liar = folder.resolve("0.csv");
    Files.writeString(liar, Files.readString(liar).replace("true", "false"));
    List<String> attacked = exported(run, "attacked");
    assertEquals(clean.subList(1, 5), attacked.subList(1, 5));
    assertNotEquals(clean.get(0), attacked.get(0));
  }

  @Test
  void aRehearsalRefusesEpochsAndASiteGivenTwice() throws IOException {
    String run = rehearsal("ill", 60, 1);
    assertRefused("--learning-rate: an epoch's length", run + " --lr step-decay");
    assertRefused("--site-data: sites 1 and 2", run.replace("2.csv", "1.csv"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        BLOBS + LIAR + "nan",
        BLOBS + LIAR + "rop",
        "--dataset digits --model cnn-norm --batch-size 2 --evaluation-delta -1"
      })
  @QuickCases(1)
  @Tag("gate")
  void resumesToTheBit(String run) {
    String saved = run + " --max-step 4 --checkpoint-dir " + folder;
    train(saved);
    assertEquals(train(run).models, train(saved).models);
  }

  @Test
  void namesFailedWorkersAndClassesThatTooFewKnow() {
    String said = train(BLOBS + "--partition sorted" + LIAR + "silent").warnings.toString();
    assertTrue(
        said.contains("worker 0 is a missing vote")
            && said.contains("protect them: \"0\" (2), \"2\" (2);"),
        said);
    assertFalse(train(BLOBS).warnings.toString().contains("worker"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--f 3",
        "--partition all-examples",
        "--init-from x",
        "--keep-best",
        "--early-stopping 3",
        "--resume-with-changes --checkpoint-dir x",
        "--aggregator median",
        "--byzantine-placement anew"
      })
  void refusesByNameWhatVoidsTheCertificate(String option) {
    assertRefused(Splitter.on(' ').splitToList(option).get(0), BLOBS + option);
  }

  private static void assertRefused(String start, String run) {
    String said = assertThrows(UserException.class, () -> train(run)).getMessage();
    assertTrue(said.startsWith(start), said);
  }

  @Test
  void aWarningThatWasLoggedBeforeIsNotRepeated() {
    RunConfig config = RunConfig.of(options(USUAL + BLOBS));
    try (TrainerParts parts =
        new TrainerParts(Stepper.REGISTRY, config, new InProcess(config), new StopSignal())) {
      parts.notes().report("logged before");
      try (EnsembleTrainer trainer = new EnsembleTrainer(parts)) {
        assertEquals(
            List.of(), trainer.warnings().stream().filter("logged before"::equals).toList());
      }
    }
  }
}
