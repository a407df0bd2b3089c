package dev.garrison.runner.config;

import com.google.common.collect.ImmutableSet;
import dev.garrison.core.NearestName;
import dev.garrison.core.OptionValues;
import dev.garrison.core.ShellWords;
import dev.garrison.core.UserException;
import java.util.Set;
import java.util.stream.Stream;

/** The names of the options that configure a run. */
public final class RunOptions {
  private static final ImmutableSet<String> PLUGINS =
      ImmutableSet.of(
          "experiment",
          "aggregator",
          "optimizer",
          "learning-rate",
          "codec",
          "attack",
          "local-attack",
          "local-learning-rate",
          "transport",
          "trainer",
          "state-aggregator",
          "assignment");

  /** Options about a run's own files and process, which a repetition of the run should not copy. */
  private static final ImmutableSet<String> ITS_OWN =
      ImmutableSet.of(
          "checkpoint-dir",
          "resume-with-changes",
          "overwrite",
          "summary-dir",
          "evaluation-file",
          "export-dir",
          "predictions",
          "credentials",
          "address-book",
          "MPI",
          "no-wait",
          "end-with-stdin");

  private static final ImmutableSet<String> OTHERS =
      ImmutableSet.of(
          "server",
          "peers",
          "node",
          "swap-timeout",
          "buffer",
          "max-staleness",
          "staleness-power",
          "pace",
          "ps-job-name",
          "ev-job-name",
          "wk-job-name",
          "insecure",
          "resync",
          "udp",
          "udp-rate",
          "udp-fill",
          "pre-aggregators",
          "plugins",
          "nb-workers",
          "nb-decl-byz-workers",
          "nb-real-byz-workers",
          "byzantine-ids",
          "byzantine-placement",
          "nb-local-byz-workers",
          "local-attack-ids",
          "trusted-workers",
          "trusted-examples",
          "local-steps",
          "participation",
          "round-f",
          "weights",
          "weight-cap",
          "worker-momentum",
          "worker-clip",
          "worker-threads",
          "aggregation-threads",
          "step-timeout",
          "max-wait",
          "audit",
          "exclude-after",
          "seed",
          "init-from",
          "max-step",
          "max-steps",
          "until-step",
          "max-epoch",
          "l1-regularize",
          "l2-regularize",
          "evaluation-delta",
          "evaluation-period",
          "evaluation-epoch",
          "evaluation-wait",
          "checkpoint-delta",
          "checkpoint-period",
          "checkpoint-keep",
          "summary-delta",
          "summary-period",
          "use-gpu",
          "reuse-gpu",
          "no-progress",
          "trace",
          "record-proposals",
          "record-limit",
          "model",
          "batch-size",
          "partition",
          "check-data");

  /** Options that spread a run over several processes. */
  public static final ImmutableSet<String> ELSEWHERE =
      ImmutableSet.of(
          "server",
          "peers",
          "node",
          "swap-timeout",
          "transport",
          "transport-args",
          "ps-job-name",
          "ev-job-name",
          "wk-job-name",
          "insecure",
          "resync",
          "udp",
          "udp-rate",
          "udp-fill");

  /** All options of a run. */
  public static final ImmutableSet<String> ALL =
      Stream.of(PLUGINS.stream(), PLUGINS.stream().map(name -> name + "-args"), ITS_OWN.stream())
          .reduce(OTHERS.stream(), Stream::concat)
          .collect(ImmutableSet.toImmutableSet());

  private RunOptions() {}

  /** The options that a repetition of a run may copy. */
  public static OptionValues repeatable(OptionValues options) {
    return options
        .without(ITS_OWN)
        .without(options.all("trace").isEmpty() ? Set.of() : Set.of("trace"));
  }

  /**
   * Refuses a name that is not an option of a run.
   *
   * @param name without its two dashes
   * @throws UserException naming the option that was probably meant, if any
   */
  public static void check(String name) {
    if (!ALL.contains(name)) {
      throw new UserException(
          "unknown option --%s%s"
              .formatted(
                  name,
                  NearestName.of(name, ALL)
                      .map(match -> "; did you mean --" + match + "?")
                      .orElse("; bin/runner --help lists a run's options")));
    }
  }

  /**
   * Refuses options if one of them is not an option of a run, or is a switch whose value means
   * neither on nor off.
   *
   * @return the options without the switches that are off
   */
  public static OptionValues check(OptionValues options) {
    options.given().forEach(RunOptions::check);
    return Switches.resolve(options);
  }

  /** The same with {@code --until-step} as {@code --max-step}, for a run that begins anew. */
  public static OptionValues anew(OptionValues options) {
    return options.has("until-step")
        ? options.without(Set.of("until-step")).with("max-step", options.all("until-step"))
        : options;
  }

  /** The command that repeats a run in a new folder. */
  public static String command(OptionValues options) {
    return "bin/runner " + ShellWords.join(anew(repeatable(options)).words());
  }
}
