package dev.garrison.runner.options;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.UserException;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.scenarios.Stepper;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.training.Training;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every option under every trainer. Both come from their declarations. */
class OptionsByTrainerTest {
  private static final String LEAST =
      "--dataset blobs,features:4,classes:3 --model jvm-logistic --nb-workers 9 --f 1 --max-step 4 --evaluation-delta -1 --no-progress --checkpoint-dir -";

  /** An option with a value that is not its default | the options beside which it shows. */
  private static final String SAMPLES =
      """
      --experiment blobs,features:5,classes:3
      --model mlp
      --batch-size 3
      --partition sorted
      --class-weights balanced
      --logit-offset | --partition dirichlet
      --look-ahead always | --worker-momentum 0.9 --lr 0.5
      --validation-share 0.2
      --early-stopping 1 | --validation-share 0.2 --lr 0.5 --l1-regularize 9 --max-step 5 --validation-delta 1 --early-stopping 99
      --keep-best | --validation-share 0.2 --lr 0.5 --l1-regularize 9 --max-step 5 --validation-delta 1 --early-stopping 99
      --validation-delta 1 | --validation-share 0.2 --lr 0.5 --l1-regularize 9 --max-step 5 --keep-best
      --aggregator krum
      --assignment groups,size:3
      --state-aggregator average | --dataset digits --model cnn-norm --batch-size 2 --max-step 1
      --optimizer adam
      --learning-rate 0.1
      --codec bfloat16 | --lr 0.5
      --attack empire | --attack reverse --nb-real-byz-workers 1
      --local-attack label-flip | --local-attack noise --nb-local-byz-workers 1
      --pre-aggregators clipping,threshold:0.0001
      --seed 3
      --max-step 3
      --max-steps 3
      --max-epoch 1 | --batch-size 200
      --until-step 3 | --checkpoint-dir FOLDER --overwrite
      --l1-regularize 1
      --l2-regularize 1
      --nb-workers 10
      --nb-decl-byz-workers 2
      --nb-real-byz-workers 1 | --attack reverse --nb-real-byz-workers 0
      --byzantine-ids 1 | --attack reverse --nb-real-byz-workers 1 --byzantine-ids 0
      --byzantine-placement anew | --attack reverse --nb-real-byz-workers 1
      --attacker-data own | --attack reverse --nb-real-byz-workers 1
      --audit 1 | --local-attack noise --nb-local-byz-workers 1
      --exclude-after 1 | --local-attack noise --nb-local-byz-workers 1 --audit 1
      --nb-local-byz-workers 1 | --local-attack noise --nb-local-byz-workers 0
      --local-attack-ids 1 | --local-attack noise --nb-local-byz-workers 1 --local-attack-ids 0
      --trusted-workers 0,1,2,3,4,5,6,7 | --attack reverse --nb-real-byz-workers 1 --trusted-workers 8
      --trusted-examples 5 | --aggregator fltrust
      --local-steps 3 | --local-steps 2 --local-learning-rate 0.1
      --local-momentum 0.5 | --local-steps 2 --local-learning-rate 0.1
      --local-learning-rate 0.2 | --local-steps 2 --local-learning-rate 0.1
      --participation 5
      --buffer 7
      --max-staleness 0
      --staleness-power 1
      --pace 0=3
      --round-f 2 | --nb-workers 90 --f 3 --participation 7
      --sampled-attackers 2 | --nb-workers 90 --f 3 --participation 7 --attack reverse --nb-real-byz-workers 3
      --weights examples | --partition dirichlet --aggregator average --f 0
      --weight-cap 3 | --partition dirichlet --aggregator average --f 0 --weights examples
      --worker-momentum 0.5
      --worker-clip 0.01
      --privacy rate:0.1,noise:1
      --init-from TRAINED
      """;

  /**
   * No small run's numbers show these: the trainer itself, hardware, and the data of sites, which
   * reach a trainer as its experiment.
   */
  private static final Set<RunOption<?>> UNSEEN =
      Set.of(
          Flags.TRAINER,
          // It needs a table, which SourceRunsTest has
          Flags.SOURCE,
          Flags.WORKER_THREADS,
          Flags.ONEDNN,
          // It changes only negligible values, which SpeedOptionsTest makes visible
          Flags.FLUSH_MOMENTUM,
          HostFlags.USE_GPU,
          HostFlags.REUSE_GPU,
          HostFlags.SITE_SETTINGS,
          Flags.SCHEMA,
          Flags.TEST_DATA,
          Flags.VALIDATION_DATA,
          Flags.PERSONAL,
          Flags.SITE_DATA,
          Flags.SITE_TRAINING);

  private final Map<OptionValues, Double> losses = new HashMap<>();

  @TempDir private Path folder;

  static Stream<String> trainers() {
    return Stepper.REGISTRY.list(Trainer.KIND).stream().map(PluginDescription::name);
  }

  @ParameterizedTest
  @MethodSource("trainers")
  void refusesByNameWhatItDoesNotDeclare(String trainer) {
    OptionValues least = least(trainer);
    Set<String> lacking = Flags.names(option -> !isAllowed(option, least));
    assertFalse(lacking.isEmpty());
    for (String name : lacking) {
      if (name.matches("(aggregator|optimizer|codec|state-aggregator|assignment)-args")) {
        OptionValues kept = RunConfig.of(least.with(name, "a:1")).options();
        assertEquals(Set.of(name), Abilities.ofTrainer(kept).idleArguments(kept));
        continue;
      }
      String said =
          assertThrows(UserException.class, () -> RunConfig.of(least.with(name, 1))).getMessage();
      assertTrue(
          said.startsWith("--%s: has no meaning with --trainer %s;".formatted(name, trainer)),
          said);
    }
  }

  /**
   * The other scopes belong to the run around the trainer, and RunnerOptionsTest walks them. Some
   * 300 tiny runs take over 10 s.
   */
  @ParameterizedTest
  @MethodSource("trainers")
  @Tag("long")
  void everyOtherOptionOfTheResultChangesTheModel(String trainer) {
    OptionValues least = least(trainer);
    loss(with(least, "--checkpoint-dir TRAINED"));
    assertAll(
        Flags.all()
            .filter(option ->
                Set.of(Scope.RESULT, Scope.RESOLVED, Scope.LENGTH).contains(option.scope()))
            .filter(option -> !UNSEEN.contains(option) && isAllowed(option, least))
            .filter(option -> !RunConfig.isEnsemble(least) || changesAnEnsemble(option))
            .map(option -> () -> assertActs(option, least)));
  }

  /** Its f changes only the certificates, and its attackers always keep their own data. */
  private static boolean changesAnEnsemble(RunOption<?> option) {
    return Stream.concat(
            Circumstance.ENSEMBLE.refused(),
            Stream.of(Flags.NB_DECL_BYZ_WORKERS, Flags.VALIDATION_DELTA, Flags.ATTACKER_DATA))
        .noneMatch(option::equals);
  }

  private void assertActs(RunOption<?> option, OptionValues least) {
    String line =
        SAMPLES
            .lines()
            .filter(one -> one.startsWith(option + " "))
            .findAny()
            .orElseThrow(() -> new AssertionError(option + ": add a line to SAMPLES"));
    List<String> parts = Splitter.on(" | ").splitToList(line);
    OptionValues beside = parts.size() > 1 ? with(least, parts.get(1)) : least;
    assertNotEquals(
        loss(beside),
        loss(with(beside.without(Flags.names(option::excludes)), parts.get(0))),
        line);
  }

  private static boolean isAllowed(RunOption<?> option, OptionValues run) {
    return option.feature().map(Abilities.ofTrainer(run)::allows).orElse(true);
  }

  private OptionValues least(String trainer) {
    OptionValues run = with(OptionValues.none(), LEAST + " --trainer " + trainer);
    if (RunConfig.isEnsemble(run)) {
      return with(run, "--lr fixed,initial-rate:0.2 --worker-clip 0 --class-weights none");
    }
    return with(
        run,
        isAllowed(Flags.AGGREGATOR, run)
            ? "--aggregator trimmed-mean"
            : "--trainer-args graph:complete algorithm:robust,rule:trimmed-mean");
  }

  private OptionValues with(OptionValues options, String more) {
    return options.with(
        Request.arguments(
            Splitter.on(' ')
                .splitToStream(more)
                .map(word -> word.matches("[A-Z]+") ? folder.resolve(word).toString() : word)
                .toArray(String[]::new)));
  }

  private double loss(OptionValues options) {
    return losses.computeIfAbsent(
        options, run -> Training.run(RunConfig.of(run)).evaluation().loss());
  }
}
