package dev.garrison.tools.site;

import com.google.common.base.Ascii;
import com.google.common.base.Enums;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.text.Escape;
import dev.garrison.runner.process.Terminal;
import dev.garrison.sites.member.SitePolicy;
import java.util.Collections;
import java.util.List;
import org.apache.commons.cli.Options;

/** The actions of {@code garrison site}, with their options. */
enum SiteAction {
  SUMMARY(List.of(), "data", "min-count", "out"),
  MERGE(List.of("SUMMARY..."), "f", "out"),
  INVITE(List.of("NAME..."), "federation", "address", "out", "expires"),
  JOIN(
      List.of("INVITATION"),
      "home",
      "data",
      "proxy",
      "max-wait",
      "max-parameters",
      "plugins",
      "trusted",
      "use-gpu",
      "local-attack",
      "stay",
      "personal",
      "min-batch",
      "min-rows",
      "max-steps",
      "approve",
      "no-approve",
      "evaluate-only",
      "no-evaluate-only",
      "privacy-budget",
      "budget-per-run",
      "class-weights",
      "answer-time"),
  APPROVE(List.of("ID"), "home"),
  LOG(List.of(), "home"),
  REPORT(
      List.of(),
      "home",
      "data",
      "plugins",
      "trusted",
      "use-gpu",
      "lr",
      "alone-steps",
      "fine-tune-steps",
      "personal",
      "keep"),
  LIST(List.of(), "federation"),
  REVOKE(List.of("NAME"), "federation");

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

      Options:""";
  private static final String FOOTER =
      "\nThe server is garrison train --sites DIR --listen HOST:PORT. It sees each update, and updates can reveal data."
          + " Exit status: 0 done, the run is complete, or a signal ended --stay; 1 the machine failed, or --max-wait ran out; 2 a mistake, a refusal, or a limit is reached; 130 left by a signal.";

  private final ImmutableList<String> operands;
  private final ImmutableSet<String> options;

  SiteAction(List<String> operands, String... options) {
    this.operands = ImmutableList.copyOf(operands);
    this.options = ImmutableSet.copyOf(options);
  }

  static Options options() {
    OptionSet all = OptionSet.withHelp();
    all.group("At the server");
    all.one("federation", "DIR", "the federation's folder; the first invitation creates it");
    all.one("address", "HOST:PORT", "invite: where the site will reach the server");
    all.one(
        "out",
        "FILE",
        "the summary, the merged schema, or the secret invitation (default NAME.invite); for several invitations, their folder");
    all.one("f", "F", "merge: how many summaries may be false");
    all.one("expires", "TIME", "invite: how long it can be used, like 2h; default 7d");
    all.group("At a site, with join");
    all.one("home", "DIR", "a private folder for the site's key, log and models");
    all.one("data", "SPEC", "csv,file:PATH or npz,file:PATH or imagenet,data-dir:PATH");
    all.one("proxy", "URL", "an HTTP proxy, or none; default: https_proxy and no_proxy");
    all.one("max-wait", "TIME", "give up after so long without a seat; default: never");
    all.one("max-parameters", "D", "refuse a larger model; default " + SitePolicy.MAX_PARAMETERS);
    all.many("plugins", "PATH", "jars and class folders with plugins of your own");
    all.flag("trusted", "let the server's SavedModel use files and the network");
    all.flag("use-gpu", "use TensorFlow's GPU devices if there are any");
    all.one("local-attack", "NAME", "misbehave, for a drill");
    all.one(
        "class-weights",
        "WEIGHTS",
        "under a privacy budget, scale the clipped gradients of common classes, like no:0.1; others have 1");
    all.flag("stay", "wait for later runs until a signal ends the site");
    all.flag(
        "personal",
        "also with report: keep the joint model, a fine-tuned one or one trained alone, whichever validates best here");
    all.group("With join; the home remembers these, and 0 lifts a limit");
    all.one("min-batch", "B", "refuse batches of fewer examples");
    all.one("min-rows", "N", "refuse to take part with fewer examples");
    all.one("max-steps", "K", "send at most so many updates, over all runs");
    all.flag("approve", "have each new or changed task wait for garrison site approve");
    all.flag("no-approve", "lift --approve");
    all.flag("evaluate-only", "score models and keep the last, but send no update");
    all.flag("no-evaluate-only", "lift --evaluate-only");
    all.one(
        "privacy-budget",
        "ARGS",
        "like epsilon:3,delta:1e-5, over all runs; add unit:COLUMN to protect all rows of a person, or unit:row; cannot be lifted; the other limits are no privacy guarantee");
    all.one("budget-per-run", "PERCENT", "the most that one run may spend of the privacy budget");
    all.one("answer-time", "SECONDS", "under a privacy budget, let each gradient take so long");
    all.group("With report, which takes the --data of the run by default");
    all.one("lr", "RATE", "of local training; default: 0.1, 0.01 or 0.001, by training loss");
    all.one("alone-steps", "K", "of training alone; default: as many as the run had");
    all.one("fine-tune-steps", "K", "of fine-tuning; default " + ReportAction.FINE_TUNE_STEPS);
    all.flag("keep", "save the fine-tuned model, which garrison predict HOME then uses");
    all.group("At a site, with summary");
    all.one(
        "min-count",
        "K",
        "leave out categories and columns that fewer rows have; default "
            + SummaryActions.MIN_COUNT);
    return all.options();
  }

  /** Parses a command line. */
  static Arguments parse(String... words) {
    return Arguments.parse(options(), Collections.nCopies(words.length, "NAME"), words);
  }

  static String help() {
    return HelpText.of(
        Terminal.pageWidth(), "garrison site ACTION [options]", HEADER, options(), FOOTER);
  }

  /** The action of a command line, which must have no words of another. */
  static SiteAction of(Arguments given) {
    String word =
        given.operand(
            0,
            "ACTION",
            "give rehearse, summary, merge, invite, join, approve, log, report, list or revoke");
    SiteAction action =
        Enums.getIfPresent(SiteAction.class, Ascii.toUpperCase(word))
            .toJavaUtil()
            .orElseThrow(
                () ->
                    new UserException(
                        "unknown action \"%s\"; give rehearse, summary, merge, invite, join, approve, log, report, list or revoke"
                            .formatted(Escape.excerpt(word))));
    for (String option : given.given()) {
      if (!action.options.contains(option)) {
        throw UserException.option(option, "has no meaning with " + word + "; leave it out");
      }
    }
    int count = given.operands().size() - 1;
    boolean fits =
        switch (action) {
          case INVITE, MERGE -> count > 0;
          case APPROVE -> count <= 1;
          default -> count == action.operands.size();
        };
    if (!fits) {
      throw new UserException(
          "%s: expected %s after it; see --help"
              .formatted(word, Iterables.getFirst(action.operands, "only options")));
    }
    return action;
  }
}
