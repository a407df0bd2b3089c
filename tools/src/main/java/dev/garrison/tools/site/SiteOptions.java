package dev.garrison.tools.site;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import dev.garrison.core.NodeAddresses;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.Parsers;
import dev.garrison.experiments.privacy.ClassWeights;
import dev.garrison.experiments.privacy.PrivacyBudget;
import dev.garrison.runner.cli.CommandLineOptions;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.sites.member.SitePolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;

/** The options of {@code garrison site}. {@link SiteAction} says which action takes which. */
final class SiteOptions {
  private static final String HEADER =
      """
      Manages sites: parties that keep their own data and dial the server.

      garrison site rehearse [options] -- COMMAND    (has its own --help)
      garrison site summary --data SPEC [--out FILE]
      garrison site merge SUMMARY... --f F --out FILE
      garrison site invite NAME... --federation DIR --address HOST:PORT
      garrison site join INVITATION --home DIR --data SPEC
      garrison site approve [ID] --home DIR
      garrison site log --home DIR
      garrison site report --home DIR [--keep | --personal]
      garrison site list --federation DIR
      garrison site revoke NAME --federation DIR

      Options:\
      """;

  private static final String FOOTER =
      "\nThe server is garrison train --sites DIR --listen HOST:PORT. It sees each update, and updates can reveal data."
          + " Exit status: 0 done, the run is complete, or a signal ended --stay; 1 the machine failed, or --max-wait ran out; 2 a mistake, a refusal, or a limit is reached; 130 left by a signal.";

  static final CommandSyntax SYNTAX =
      new CommandSyntax("garrison site ACTION [options]", HEADER, FOOTER, "NAME...");

  static final Option<Path> FEDERATION =
      SYNTAX
          .group("At the server")
          .one(
              "federation",
              "DIR",
              Parsers::path,
              "the federation's folder; the first invitation creates it");
  static final Option<HostAndPort> ADDRESS =
      SYNTAX.one(
          "address",
          "HOST:PORT",
          Parsers.inOption(NodeAddresses::parse),
          "invite: where the site will reach the server");
  static final Option<Path> OUT =
      SYNTAX.one(
          "out",
          "FILE",
          Parsers::path,
          "the summary, the merged schema, or the secret invitation (default NAME.invite); for several invitations, their folder");
  static final Option<Integer> F =
      SYNTAX.integer("f", "F", 0, "merge: how many summaries may be false");
  static final Option<Duration> EXPIRES =
      SYNTAX.duration("expires", "TIME", "invite: how long it can be used, like 2h").orElse("7d");

  static final Option<Path> HOME =
      SYNTAX
          .group("At a site, with join")
          .one("home", "DIR", Parsers::path, "a private folder for the site's key, log and models");
  static final Option<String> DATA =
      SYNTAX.one("data", "SPEC", "csv,file:PATH or npz,file:PATH or imagenet,data-dir:PATH");
  static final Option<String> PROXY =
      SYNTAX.one("proxy", "URL", "an HTTP proxy, or none; default: https_proxy and no_proxy");
  static final Option<Duration> MAX_WAIT =
      SYNTAX.duration("max-wait", "TIME", "give up after so long without a seat; default: never");
  static final Option<Integer> MAX_PARAMETERS =
      SYNTAX
          .integer("max-parameters", "D", 1, "refuse a larger model")
          .orElse(SitePolicy.MAX_PARAMETERS);
  static final Option<ImmutableList<Path>> PLUGINS =
      SYNTAX.many(
          "plugins",
          "PATH",
          CommandLineOptions::plugins,
          "jars and class folders with plugins of your own");
  static final Option<Boolean> TRUSTED =
      SYNTAX.flag("trusted", "let the server's SavedModel use files and the network");
  static final Option<Boolean> USE_GPU =
      SYNTAX.flag("use-gpu", "use TensorFlow's GPU devices if there are any");
  static final Option<String> LOCAL_ATTACK =
      SYNTAX.one("local-attack", "NAME", "misbehave, for a drill");
  static final Option<ClassWeights> CLASS_WEIGHTS =
      SYNTAX.one(
          "class-weights",
          "WEIGHTS",
          Parsers.inOption(ClassWeights::parse),
          "under a privacy budget, scale the clipped gradients of common classes, like no:0.1; others have 1");
  static final Option<Boolean> STAY =
      SYNTAX.flag("stay", "wait for later runs until a signal ends the site");
  static final Option<Boolean> PERSONAL =
      SYNTAX.flag(
          "personal",
          "also with report: keep the joint model, a fine-tuned one or one trained alone, whichever validates best here");

  static final Option<String> MIN_BATCH =
      SYNTAX
          .group("With join; the home remembers these, and 0 lifts a limit")
          .one("min-batch", "B", "refuse batches of fewer examples");
  static final Option<String> MIN_ROWS =
      SYNTAX.one("min-rows", "N", "refuse to take part with fewer examples");
  static final Option<String> MAX_STEPS =
      SYNTAX.one("max-steps", "K", "send at most so many updates, over all runs");
  static final Option<Boolean> APPROVE =
      SYNTAX.flag("approve", "have each new or changed task wait for garrison site approve");
  static final Option<Boolean> NO_APPROVE = SYNTAX.flag("no-approve", "lift --approve");
  static final Option<Boolean> EVALUATE_ONLY =
      SYNTAX.flag("evaluate-only", "score models and keep the last, but send no update");
  static final Option<Boolean> NO_EVALUATE_ONLY =
      SYNTAX.flag("no-evaluate-only", "lift --evaluate-only");
  static final Option<PrivacyBudget> PRIVACY_BUDGET =
      SYNTAX.one(
          "privacy-budget",
          "ARGS",
          Parsers.inOption(PrivacyBudget::parse),
          "like epsilon:3,delta:1e-5, over all runs; add unit:COLUMN to protect all rows of a person, or unit:row; cannot be lifted; the other limits are no privacy guarantee");
  static final Option<String> BUDGET_PER_RUN =
      SYNTAX.one(
          "budget-per-run", "PERCENT", "the most that one run may spend of the privacy budget");
  static final Option<Double> ANSWER_TIME =
      SYNTAX.real(
          "answer-time", "SECONDS", "under a privacy budget, let each gradient take so long");

  static final Option<Double> LR =
      SYNTAX
          .group("With report, which takes the --data of the run by default")
          .real("lr", "RATE", "of local training; default: 0.1, 0.01 or 0.001, by training loss");
  static final Option<Integer> ALONE_STEPS =
      SYNTAX.integer("alone-steps", "K", 1, "of training alone; default: as many as the run had");
  static final Option<Integer> FINE_TUNE_STEPS =
      SYNTAX.integer("fine-tune-steps", "K", 1, "of fine-tuning").orElse(20);
  static final Option<Boolean> KEEP =
      SYNTAX.flag("keep", "save the fine-tuned model, which garrison predict HOME then uses");

  static final Option<Integer> MIN_COUNT =
      SYNTAX
          .group("At a site, with summary")
          .integer("min-count", "K", 1, "leave out categories and columns that fewer rows have")
          .orElse(5);

  private SiteOptions() {}

  /** Reads an option whose meaning needs more than its text, such as the plugins. */
  static <T> T read(
      Arguments given, Option<String> option, String remedy, Function<String, T> reader) {
    option.required(given, remedy);
    return Parsers.inOption(reader).read(given, option.name());
  }
}
