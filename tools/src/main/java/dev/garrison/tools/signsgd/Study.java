package dev.garrison.tools.signsgd;

import com.google.gson.annotations.SerializedName;
import dev.garrison.core.files.Json;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunConfigBuilder;
import dev.garrison.runner.options.AttackerDataOption;
import dev.garrison.runner.options.Flags;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings that affect the results of one run. Equal studies give equal results. Immutable.
 *
 * @param nprocs number of workers W, adversaries included
 * @param data the data set
 * @param net the model, {@code name[,key:value]*}
 * @param optimizer the optimizer of workers and server
 * @param blind number of workers that send the opposite of what they computed
 * @param byzantine number of workers that collude, knowing what all others send
 * @param lr learning rate η; for distsgd, it multiplies the sum of the proposals
 * @param decayStep number of epochs between decays of the rate
 * @param decayRate factor of the rate at each decay
 * @param momentum β in [0, 1)
 * @param weightDecay λ
 * @param epochs number of epochs
 * @param seed the seed of everything: data, shares, batches, weights, choice of adversaries
 */
@Json.Hyphenated
public record Study(
    int nprocs,
    @SerializedName("dataset") DataName data,
    String net,
    Method optimizer,
    @SerializedName("blind-inv") int blind,
    int byzantine,
    double lr,
    @SerializedName("lr-decay-step") int decayStep,
    @SerializedName("lr-decay-rate") double decayRate,
    double momentum,
    double weightDecay,
    int epochs,
    long seed) {
  /** Number of examples per step for all workers together, as published. */
  private static final int TOTAL_BATCH = 128;

  /** Examples per worker and step: 128/W, rounded down, at least 1. */
  int batchSize() {
    return Math.max(1, TOTAL_BATCH / nprocs);
  }

  /**
   * The name of the run's folder. It contains every component, so two studies share a folder only
   * if their models differ just in punctuation.
   */
  public String folder() {
    return "%s-%s-%s-n%d-byz%d-blind%d-lr%s-mom%s-wd%s-decay%sx%d-ep%d-seed%d"
        .formatted(
            data.label(),
            net.replaceAll("[^A-Za-z0-9.]+", "_"),
            optimizer.label(),
            nprocs,
            byzantine,
            blind,
            plain(lr),
            plain(momentum),
            plain(weightDecay),
            plain(decayRate),
            decayStep,
            epochs,
            seed);
  }

  /** The same with another seed. */
  public Study withSeed(long other) {
    return new Study(
        nprocs,
        data,
        net,
        optimizer,
        blind,
        byzantine,
        lr,
        decayStep,
        decayRate,
        momentum,
        weightDecay,
        epochs,
        other);
  }

  /**
   * The run's configuration, without its output folder.
   *
   * @param dataDir folder of the data's files; empty for the default
   */
  RunConfigBuilder toRun(Optional<Path> dataDir) {
    // These two rules ignore f, but it must still be valid for n.
    int declared = Math.min(byzantine + blind, (nprocs - 1) / 2);
    RunConfigBuilder run =
        RunConfig.builder()
            .experiment(experimentSpec(dataDir))
            .workers(nprocs)
            .declaredByzantine(declared)
            .aggregator(optimizer == Method.DISTSGD ? "average" : "majority-vote")
            .optimizer(optimizerSpec())
            .learningRate(
                "step-decay,initial-rate:%s,decay-step:%d,decay-rate:%s"
                    .formatted(plain(lr), decayStep, plain(decayRate)))
            .seed(seed)
            .epochs(epochs);
    if (optimizer != Method.DISTSGD) {
      // A zero gradient must not count as a vote for 1
      run.codec("sign,zero:silent");
    }
    if (byzantine > 0) {
      run.attack(optimizer == Method.DISTSGD ? "sum-cancel" : "sign-vote-break", byzantine)
          .option(Flags.ATTACKER_DATA.name(), AttackerDataOption.AS_NEEDED);
    }
    if (blind > 0) {
      run.localAttack("blind-inversion", blind);
    }
    return run;
  }

  private String experimentSpec(Optional<Path> dataDir) {
    // Byzantine workers also have shares of the data, which are not used for training.
    return "%s%s%s%s,model:(%s),batch-size:%d,partition:(iid,parts:%d)"
        .formatted(
            data.label(),
            data.isDrawn() ? ",data-seed:" + seed : "",
            dataDir.map(dir -> ",data-dir:(" + dir + ")").orElse(""),
            data == DataName.IMAGENET && dataDir.isPresent() ? ",augment:standard" : "",
            net,
            batchSize(),
            nprocs);
  }

  private String optimizerSpec() {
    return switch (optimizer) {
      case DISTSGD -> "distsgd,reduce:sum,momentum:" + plain(momentum);
      case SIGNSGD -> "signsgd,weight-decay:" + plain(weightDecay);
      case SIGNUM ->
          "signum,momentum:%s,weight-decay:%s".formatted(plain(momentum), plain(weightDecay));
    };
  }

  /** A number without an exponent and trailing zeros. */
  public static String plain(double number) {
    return number == 0 ? "0" : BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
  }
}
