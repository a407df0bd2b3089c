package dev.garrison.tools.peer;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.math.LongMath;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunConfigBuilder;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.tools.translated.OwnWords;
import dev.garrison.tools.translated.Spelling;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The request of one {@code bin/peer} command line.
 *
 * @param run what the runner is to do
 * @param notices warnings for the user, a line each
 */
record PeerRequest(RunConfig run, ImmutableList<String> notices) {
  /** This program's options by those of the runner that are made of them. */
  static final OwnWords WORDS =
      new OwnWords(
          ImmutableMap.of(
              "experiment", "--dataset_name, --model_name, DATASET_DIR",
              "learning-rate", "--lr",
              "local-learning-rate", "--lr",
              "peers", "HOSTS",
              "checkpoint-dir", "OUTPUT_DIR"),
          "name another folder, or begin anew with --overwrite");

  /**
   * A data set.
   *
   * @param experiment its name here
   * @param examples for training
   */
  private record Data(String experiment, int examples) {}

  private static final Spelling<Data> DATA =
      new Spelling<>(
          "dataset_name",
          ImmutableMap.of(
              "cifar10", new Data("cifar10,augment:none", 50_000),
              "fashion", new Data("fashion-mnist", 60_000)));
  private static final Spelling<String> MODELS =
      new Spelling<>(
          "model_name", ImmutableMap.of("logistics", "logistic", "resnet32", "ecl-resnet32"));
  private static final Spelling<Boolean> SCHEDULERS =
      new Spelling<>("scheduler", ImmutableMap.of("None", false, "StepLR", true));

  /**
   * Reads a command line.
   *
   * @return empty if it asks for help
   * @throws UserException naming the option, its value and what was expected
   */
  static Optional<PeerRequest> parse(String... words) {
    Arguments arguments = PeerOptions.parse(words);
    if (arguments.has("help")) {
      return Optional.empty();
    }
    try {
      return Optional.of(of(arguments));
    } catch (UserException e) {
      throw WORDS.of(e);
    }
  }

  private static PeerRequest of(Arguments arguments) {
    operand(arguments, 0);
    Path output = UserPath.parse(operand(arguments, 1));
    Method method = Method.parse(operand(arguments, 2));
    Path dir = output.resolve(method.isAlone() ? method.label : operand(arguments, 3));
    Map<String, String> ignored = new LinkedHashMap<>();
    for (String option : arguments.given()) {
      whyIgnored(arguments, method, option)
          .ifPresent(reason -> ignored.put(option, "--%s (%s)".formatted(option, reason)));
    }
    UpdateRule rule = UpdateRule.of(method, arguments.without(ignored.keySet()), dir);
    ImmutableList.Builder<String> notices = ImmutableList.builder();
    if (!ignored.isEmpty()) {
      notices.add(
          "ignored, since nothing depends on it here: " + String.join(", ", ignored.values()));
    }
    if (rule.earlier()) {
      notices.add(
          "the run in %s resumes as it began, %s; --overwrite starts the published method"
              .formatted(dir, method.isAlone() ? "without --l2_lambda" : "with gossip for DSgd"));
    }
    return new PeerRequest(run(arguments, rule, dir), notices.build());
  }

  private static Optional<String> whyIgnored(Arguments arguments, Method method, String option) {
    if (method.ignores(option)) {
      return Optional.of("not for " + method.label);
    } else if (Set.of("dampening", "nesterov").contains(option)
        && arguments.real("momentum", 0) == 0) {
      return Optional.of("needs --momentum");
    } else if (Set.of("step_size", "gamma").contains(option) && !isScheduled(arguments)) {
      return Optional.of("needs --scheduler StepLR");
    }
    return Optional.ofNullable(PeerOptions.WITHOUT_EFFECT.get(option));
  }

  private static boolean isScheduled(Arguments arguments) {
    return SCHEDULERS.read(arguments.text("scheduler").orElse("None"));
  }

  private static String operand(Arguments arguments, int index) {
    return arguments.operand(index, PeerOptions.OPERANDS.get(index), "see --help");
  }

  private static RunConfig run(Arguments arguments, UpdateRule rule, Path dir) {
    Data data = DATA.read(arguments.text("dataset_name").orElse("cifar10"));
    int batchSize = arguments.integer("batch_size", 64, 1);
    String partition = rule.method().isAlone() ? "" : ",partition:overlapping-classes";
    RunConfigBuilder run =
        RunConfig.builder()
            .experiment(
                "%s,batch-size:%d,model:%s%s,data-dir:(%s)"
                    .formatted(
                        data.experiment(),
                        batchSize,
                        MODELS.read(arguments.text("model_name").orElse("resnet32")),
                        partition,
                        operand(arguments, 0)))
            .seed(arguments.whole("seed", 569));
    long steps =
        LongMath.divide(
            (long) arguments.integer("epochs", 1000, 1)
                * arguments.integer("train_data_length", 12_800, 1),
            batchSize,
            RoundingMode.CEILING);
    if (rule.method().isAlone()) {
      run.aggregator("average")
          .workers(1)
          .optimizer(rule.optimizer())
          .learningRate(schedule(arguments, rule.rate(1, 0), data, 1));
    } else {
      PeerFiles files =
          PeerFiles.read(
              UserPath.parse(operand(arguments, 4)),
              UserPath.parse(operand(arguments, 5)),
              operand(arguments, 3));
      among(arguments, run, rule, data, files);
      steps = LongMath.divide(steps, files.round(), RoundingMode.CEILING);
    }
    run.option(Flags.UNTIL_STEP.name(), Long.toString(steps))
        .runDir(dir)
        .option(HostFlags.PREDICTIONS.name(), dir.resolve("predictions.csv").toString());
    if (arguments.has("overwrite")) {
      run.overwrite();
    }
    return run.build();
  }

  private static void among(
      Arguments arguments, RunConfigBuilder run, UpdateRule rule, Data data, PeerFiles files) {
    int nodes = files.cluster().nodes().size();
    run.workers(nodes)
        .option(
            Flags.TRAINER.name(),
            "peer-to-peer,graph:(file,path:(%s)),algorithm:%s,exchange:schedule,weight-decay:%s"
                .formatted(operand(arguments, 4), rule.algorithm(), rule.decay()))
        .option(Flags.LOCAL_STEPS.name(), Integer.toString(files.round()))
        .option(
            Flags.LOCAL_LEARNING_RATE.name(),
            schedule(arguments, rule.rate(files.round(), files.degree()), data, nodes))
        .option(HostFlags.PEERS.name(), files.cluster().canonical())
        .option(HostFlags.NODE.name(), Integer.toString(files.node()));
    if (rule.momentum() > 0) {
      run.workerMomentum(rule.momentum());
    }
    if (arguments.has("credentials")) {
      run.option(HostFlags.CREDENTIALS.name(), arguments.required("credentials", ""));
    } else if (files.areHere()) {
      run.option(HostFlags.INSECURE.name());
    }
    arguments
        .text("swap-timeout")
        .ifPresent(seconds -> run.option(HostFlags.SWAP_TIMEOUT.name(), seconds));
  }

  /** Their epochs have a length of their own; those of a schedule here are a node's examples. */
  private static String schedule(Arguments arguments, String rate, Data data, int nodes) {
    if (!isScheduled(arguments)) {
      return "fixed,initial-rate:" + rate;
    }
    double epochs =
        (double) arguments.integer("step_size", 5, 1)
            * arguments.integer("train_data_length", 12_800, 1)
            * nodes
            / data.examples();
    return "step-decay,initial-rate:%s,decay-step:%d,decay-rate:%s"
        .formatted(rate, Math.max(1, Math.round(epochs)), arguments.text("gamma").orElse("0.9"));
  }
}
