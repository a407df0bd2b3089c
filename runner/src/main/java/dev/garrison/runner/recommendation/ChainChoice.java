package dev.garrison.runner.recommendation;

import dev.garrison.aggregators.PreAggregator;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import java.util.List;
import java.util.Optional;

/** Chooses the pre-aggregators and the rule that suit the way in which proposals arrive. */
final class ChainChoice {
  static final String ANCHORED = "anchored";
  private static final String TEMPERED_SUMS = ANCHORED + ",clamp:false,tempered:true";
  private static final String SCARCE_CLASS =
      "at most 2f workers hold one of the classes, which clamping would erase, so the rule does not clamp, and lets plain backdoors pass; a lower --f or more workers with that class avoid this";

  /** A reference to the class would make a sweep repeat all its runs after an edit to it. */
  private static final String WINSORIZE = "dev.garrison.aggregators.Winsorize";

  private ChainChoice() {}

  /** Chooses the chain, and says first whether plain backdoors pass it. */
  static void make(Choices run) {
    check(run);
    run.choose(chain(run));
  }

  /** Refuses a run that no chain suits. Reads no data. */
  static void check(Choices run) {
    // The short form has always run with redundant batches, and warns if nobody compares them
    if (Flags.ASSIGNMENT.unusual(run.given).isPresent() && !run.isShortForm()) {
      throw Flags.ASSIGNMENT.refusal(
          "no defence is recommended for redundant batches; name one, like --pre-aggregators vote --aggregator median");
    }
    checkMajority(run);
    Codec codec = run.codec();
    if (run.config.rounds().weighted() && (isMostlyZeros(codec) || codec.packsSigns())) {
      throw Flags.WEIGHTS.refusal(
          "no defence is recommended for it under --codec %s; leave one of the two out, or name an --aggregator"
              .formatted(run.config.codec().name()));
    }
  }

  /**
   * Puts a fixed clipping before the chain. Behind it, the rule {@code tempered} takes over where a
   * third of the workers may lie or a class is scarce, since a rule that only selects rows then
   * keeps the wrong ones.
   */
  static void clipAtServer(Choices run, String clipping) {

    List<String> rule = run.chosen().all(Flags.AGGREGATOR.name());
    boolean isUsualChain =
        rule.equals(DefenceSpec.RECOMMENDED_CHAIN.options().all(Flags.AGGREGATOR.name()));
    boolean keepsScarceClass = rule.equals(List.of(TEMPERED_SUMS));
    // Without the look-ahead, resonance can harm tempered more than the usual chain
    boolean looksAhead = Flags.LOOK_AHEAD.unusual(run.given.with(run.chosen())).isPresent();
    boolean tempers = keepsScarceClass || (isUsualChain && hasFewHonest(run));
    if (!tempers || !looksAhead) {
      run.prependStage(clipping);
      return;
    }
    run.choose(Flags.AGGREGATOR, "tempered");
    run.chooseStages(List.of(clipping));
    if (!keepsScarceClass) {
      run.notes.addFirst(
          "a third of the workers or more may lie, so the rule is tempered, which keeps more accuracy but lets plain backdoors pass; to slow those, give the chosen options with \"winsorize --aggregator caf\" in place of \"--aggregator tempered\"");
    }
  }

  /**
   * Returns a run's options with the chosen ones. The rule {@code anchored} takes the place of a
   * lone {@code winsorize}, since it clamps by itself, and must sum the rows as they were sent.
   */
  static OptionValues combine(OptionValues given, OptionValues chosen) {
    boolean replaces =
        chosen.all(Flags.AGGREGATOR.name()).equals(List.of(ANCHORED))
            && loneStage(given).filter(ChainChoice::namesWinsorize).isPresent();
    return (replaces ? given.without(Flags.names(Flags.PRE_AGGREGATORS)) : given).with(chosen);
  }

  private static Optional<PluginSpec> loneStage(OptionValues options) {
    List<String> stages = options.all(Flags.PRE_AGGREGATORS.name());
    return stages.size() == 1 ? Optional.of(PluginSpec.parse(stages.getFirst())) : Optional.empty();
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

  private static boolean isMostlyZeros(Codec codec) {
    return codec instanceof SparseCodec sparse && !sparse.sharesMask();
  }

  private static DefenceSpec chain(Choices run) {
    Codec codec = run.codec();
    boolean weighted = run.config.rounds().weighted();
    if (codec.packsSigns()) {
      run.warnings.add(
          "--codec %s: signs allow only a vote, which liars can tip wherever honest workers disagree; check it with garrison redteam, or take bfloat16"
              .formatted(run.config.codec().name()));
      return DefenceSpec.parse("majority-vote");
    } else if (isMostlyZeros(codec)) {
      run.warnings.add(
          "--codec %s: no defence is known to be safe with it, and caf without winsorize lets backdoors through; take rand-k or bfloat16"
              .formatted(run.config.codec().name()));
      return unclamped(run);
    } else if (weighted || HostFlags.UDP_FILL.find(run.given).filter("nan"::equals).isPresent()) {
      run.notes.add(
          "the rule is the trimmed mean, which "
              + (weighted ? "takes weights" : "skips lost values"));
      return DefenceSpec.parse("trimmed-mean");
    }
    return run.isPrivate() || run.sendsDeltas() ? ofNoisyRows(run) : ofGradients(run);
  }

  /**
   * Without a fixed clipping, tempered may judge only the sums. Caf alone loses a scarce class too.
   */
  private static DefenceSpec ofGradients(Choices run) {
    if (run.isOpen(Flags.PRE_AGGREGATORS) && seesWholeSteps(run) && ScarceClasses.existIn(run)) {
      run.notes.addFirst(SCARCE_CLASS);
      return DefenceSpec.parse(TEMPERED_SUMS);
    }
    return DefenceSpec.RECOMMENDED_CHAIN;
  }

  private static DefenceSpec ofNoisyRows(Choices run) {
    boolean asksForClamp =
        loneStage(run.given).filter(stage -> isWinsorize(run, stage)).isPresent();
    if (run.sendsDeltas() && !asksForClamp) {
      // Clamping would erase the changes that only a few sites make
      List<String> stages = run.given.all(Flags.PRE_AGGREGATORS.name());
      if (stages.stream().map(PluginSpec::parse).noneMatch(stage -> isWinsorize(run, stage))) {
        noteBackdoorsOfDeltas(run);
      }
      boolean tempers = mayAnchor(run) && run.isOpen(Flags.PRE_AGGREGATORS) && !run.isPrivate();
      // On the sums, caf would follow liars who have saved room, and drop a class's few holders
      return tempers ? DefenceSpec.parse(TEMPERED_SUMS) : unclamped(run);
    }
    boolean anchors = mayAnchor(run) && (asksForClamp || run.isOpen(Flags.PRE_AGGREGATORS));
    if (anchors && asksForClamp) {
      run.notes.addFirst(
          "anchored winsorizes by itself, so it replaces --pre-aggregators winsorize");
    }
    if (run.isPrivate()) {
      run.notes.addFirst("the noise of --privacy lets plain backdoors pass");
    }
    return anchors ? DefenceSpec.parse(ANCHORED) : DefenceSpec.RECOMMENDED_CHAIN;
  }

  private static boolean isWinsorize(Choices run, PluginSpec stage) {
    // A user's plugin may have taken the name
    return namesWinsorize(stage)
        && run.registry
            .describe(PreAggregator.KIND, stage.name())
            .type()
            .getName()
            .equals(WINSORIZE);
  }

  private static boolean namesWinsorize(PluginSpec stage) {
    return stage.name().equals("winsorize") || stage.name().equals(WINSORIZE);
  }

  /** Among few honest workers, clamping is nearly a median, which other attacks can ruin. */
  private static void noteBackdoorsOfDeltas(Choices run) {
    String advice =
        "; --pre-aggregators winsorize slows them, and suits workers that share their classes and words";
    run.notes.addFirst(
        "a rule without clamping lets plain backdoors pass" + (hasFewHonest(run) ? "" : advice));
  }

  private static boolean hasFewHonest(Choices run) {
    return run.config.rounds().participants() <= 3L * run.config.rounds().declared();
  }

  private static DefenceSpec unclamped(Choices run) {
    boolean anchors = mayAnchor(run) && run.isOpen(Flags.PRE_AGGREGATORS);
    return DefenceSpec.parse(anchors ? ANCHORED + ",clamp:false" : "caf");
  }

  /**
   * Returns whether the rule may also judge each worker's sum, as rows that are mostly noise need.
   */
  private static boolean mayAnchor(Choices run) {
    return (run.isPrivate() || run.sendsDeltas()) && seesWholeSteps(run);
  }

  /** Returns whether one server sees the rows of a step together, which anchored needs. */
  private static boolean seesWholeSteps(Choices run) {
    return run.config.hasOneServer() && run.config.arrivals().isEmpty();
  }
}
