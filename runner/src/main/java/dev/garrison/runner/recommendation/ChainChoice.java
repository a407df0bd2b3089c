package dev.garrison.runner.recommendation;

import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;

/** Chooses the pre-aggregators and the rule that suit the way in which proposals arrive. */
final class ChainChoice {
  private ChainChoice() {}

  static void make(Choices run) {
    // The short form has always run with redundant batches, and warns if nobody compares them
    if (Flags.ASSIGNMENT.unusual(run.given).isPresent() && !run.isShortForm()) {
      throw Flags.ASSIGNMENT.refusal(
          "no defence is recommended for redundant batches; name one, like --pre-aggregators vote --aggregator median");
    }
    checkMajority(run);
    run.choose(chain(run));
  }

  /**
   * Puts a fixed clipping before the chain. Behind it, the rule {@code tempered} takes over where a
   * third of the workers may lie, since liars then decide what a rule that only selects rows keeps.
   */
  static void clipAtServer(Choices run, String clipping) {
    boolean fewHonest = run.config.rounds().participants() <= 3L * run.config.rounds().declared();
    boolean isUsualChain =
        run.chosen()
            .all(Flags.AGGREGATOR.name())
            .equals(DefenceSpec.RECOMMENDED_CHAIN.options().all(Flags.AGGREGATOR.name()));
    // Without the look-ahead, resonance can harm tempered more than the usual chain
    boolean looksAhead = Flags.LOOK_AHEAD.unusual(run.given.with(run.chosen())).isPresent();
    if (!fewHonest || !isUsualChain || !looksAhead) {
      run.prependStage(clipping);
      return;
    }
    run.choose(DefenceSpec.parse(clipping + " tempered"));
    run.notes.add(
        "a third of the workers or more may lie, so the rule is tempered, which keeps more accuracy but lets plain backdoors pass; to slow those, give the chosen options with \"winsorize --aggregator caf\" in place of \"--aggregator tempered\"");
  }

  private static void checkMajority(Choices run) {
    int f = run.config.rounds().declared();
    int n = run.config.rounds().participants();
    if (n <= 2L * f) {
      RunOption<?> size =
          n == run.config.population().workers()
              ? Flags.NB_WORKERS
              : run.config.arrivals().isPresent() ? Flags.BUFFER : Flags.PARTICIPATION;
      String orRoundF =
          size.equals(Flags.PARTICIPATION) && n >= 3
              ? ", or expect fewer attackers in a sample with --round-f " + (n - 1) / 2
              : "";
      throw Flags.NB_DECL_BYZ_WORKERS.refusal(
          "the recommended defence needs 2f + 1 = %d workers in a step, got %d; lower it, or raise %s%s"
              .formatted(2L * f + 1, n, size, orRoundF));
    } else if (f == 0) {
      run.notes.add("with --f 0, the defence withstands no Byzantine worker");
    } else if (n == 2L * f + 1) {
      run.notes.add(
          "with only 2f + 1 workers in a step, attacks do more harm, and can ruin the model; add workers if you can, and measure the harm with garrison redteam");
    }
  }

  private static DefenceSpec chain(Choices run) {
    Codec codec = run.codec();
    boolean mostlyZeros = codec instanceof SparseCodec sparse && !sparse.sharesMask();
    boolean weighted = run.config.rounds().weighted();
    if (weighted && (mostlyZeros || codec.packsSigns())) {
      throw Flags.WEIGHTS.refusal(
          "no defence is recommended for it under --codec %s; leave one of the two out, or name an --aggregator"
              .formatted(run.config.codec().name()));
    } else if (codec.packsSigns()) {
      run.warnings.add(
          "--codec %s: signs allow only a vote, which liars can tip wherever honest workers disagree; check it with garrison redteam, or take bfloat16"
              .formatted(run.config.codec().name()));
      return DefenceSpec.parse("majority-vote");
    } else if (mostlyZeros) {
      run.warnings.add(
          "--codec %s: no defence is known to be safe with it, and caf without winsorize lets backdoors through; take rand-k or bfloat16"
              .formatted(run.config.codec().name()));
      return unclamped(run);
    } else if (weighted || HostFlags.UDP_FILL.find(run.given).filter("nan"::equals).isPresent()) {
      run.notes.add(
          "the rule is the trimmed mean, which "
              + (weighted ? "takes weights" : "skips lost values"));
      return DefenceSpec.parse("trimmed-mean");
    } else if (run.sendsDeltas()) {
      // Clamping would erase the changes that only a few sites make
      run.notes.add(
          "a rule without clamping lets plain backdoors pass; --pre-aggregators winsorize slows them, and suits workers that share their classes and words");
      return unclamped(run);
    }
    return anchors(run) ? DefenceSpec.parse("anchored") : DefenceSpec.RECOMMENDED_CHAIN;
  }

  private static DefenceSpec unclamped(Choices run) {
    return DefenceSpec.parse(anchors(run) ? "anchored,clamp:false" : "caf");
  }

  /**
   * Returns whether the rule also judges each worker's sum, as rows that are mostly noise need. One
   * server must then see the rows of a step together, and as the workers sent them.
   */
  private static boolean anchors(Choices run) {
    return (run.isPrivate() || run.sendsDeltas())
        && run.isOpen(Flags.PRE_AGGREGATORS)
        && run.config.hasOneServer()
        && run.config.arrivals().isEmpty();
  }
}
