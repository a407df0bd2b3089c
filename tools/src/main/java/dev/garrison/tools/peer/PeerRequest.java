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
import dev.garrison.tools.translated.NamedData;
import dev.garrison.tools.translated.OwnWords;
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
   * Reads a command line.
   *
   * @throws UserException naming the option, its value and what was expected
   */
  static PeerRequest of(Arguments arguments) {
    try {
      return read(arguments);
    } catch (UserException e) {
      throw WORDS.of(e);
    }
  }

  private static PeerRequest read(Arguments arguments) {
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
        && PeerOptions.MOMENTUM.get(arguments) == 0) {
      return Optional.of("needs --momentum");
    } else if (Set.of("step_size", "gamma").contains(option)
        && !PeerOptions.SCHEDULER.get(arguments)) {
      return Optional.of("needs --scheduler StepLR");
    } else if (option.equals("cuda_device_no") && !PeerOptions.USE_GPU.isGiven(arguments)) {
      return Optional.of("needs --use-gpu");
    }
    return Optional.ofNullable(PeerOptions.WITHOUT_EFFECT.get(option));
  }

  private static String operand(Arguments arguments, int index) {
    return arguments.operand(index, PeerOptions.OPERANDS.get(index), "see --help");
  }

  private static RunConfig run(Arguments arguments, UpdateRule rule, Path dir) {
    NamedData data = PeerOptions.DATASET_NAME.get(arguments);
    int batchSize = PeerOptions.BATCH_SIZE.get(arguments);
    String partition = rule.method().isAlone() ? "" : ",partition:overlapping-classes";
    RunConfigBuilder run =
        RunConfig.builder()
            .experiment(
                "%s,batch-size:%d,model:%s%s,data-dir:(%s)"
                    .formatted(
                        data.experiment(),
                        batchSize,
                        PeerOptions.MODEL_NAME.get(arguments),
                        partition,
                        operand(arguments, 0)))
            .seed(PeerOptions.SEED.get(arguments));
    long steps =
        LongMath.divide(
            (long) PeerOptions.EPOCHS.get(arguments) * PeerOptions.TRAIN_DATA_LENGTH.get(arguments),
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
    if (PeerOptions.OVERWRITE.isGiven(arguments)) {
      run.overwrite();
    }
    if (PeerOptions.USE_GPU.isGiven(arguments)) {
      if (arguments.given().contains("cpu")) {
        throw PeerOptions.USE_GPU.refusal("does not go with --cpu; give one of the two");
      }
      // Reading the number checks it
      PeerOptions.CUDA_DEVICE_NO.get(arguments);
      run.option(HostFlags.USE_GPU.name());
    }
    return run.build();
  }

  private static void among(
      Arguments arguments, RunConfigBuilder run, UpdateRule rule, NamedData data, PeerFiles files) {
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
    if (PeerOptions.CREDENTIALS.isGiven(arguments)) {
      run.option(HostFlags.CREDENTIALS.name(), PeerOptions.CREDENTIALS.get(arguments));
    } else if (files.areHere()) {
      run.option(HostFlags.INSECURE.name());
    }
    PeerOptions.SWAP_TIMEOUT
        .find(arguments)
        .ifPresent(seconds -> run.option(HostFlags.SWAP_TIMEOUT.name(), seconds));
  }

  /** Their epochs have a length of their own; those of a schedule here are a node's examples. */
  private static String schedule(Arguments arguments, String rate, NamedData data, int nodes) {
    if (!PeerOptions.SCHEDULER.get(arguments)) {
      return "fixed,initial-rate:" + rate;
    }
    double epochs =
        (double) PeerOptions.STEP_SIZE.get(arguments)
            * PeerOptions.TRAIN_DATA_LENGTH.get(arguments)
            * nodes
            / data.examples();
    return "step-decay,initial-rate:%s,decay-step:%d,decay-rate:%s"
        .formatted(rate, Math.max(1, Math.round(epochs)), PeerOptions.GAMMA.get(arguments));
  }
}
