package dev.garrison.tools.privacy;

import static dev.garrison.experiments.privacy.PrivacyBounds.roundedUp;
import static dev.garrison.experiments.privacy.PrivacyBounds.text;

import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.Parsers;
import dev.garrison.experiments.privacy.PrivacyAccount;
import dev.garrison.experiments.privacy.PrivacyBounds;
import dev.garrison.experiments.privacy.PrivacyBudget;
import dev.garrison.experiments.privacy.PrivacyLedger;
import dev.garrison.experiments.privacy.SampledGaussian;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.sites.member.LoggedCharges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;

/** The command {@code garrison privacy}. Its exit status is 0, or 2 for a user error. */
public final class PrivacyCommand extends ConsoleProgram {
  private static final String HEADER =
      "Plans differentially private training, or shows what a site has spent. To plan, give --rate and two of --noise, --steps and --epsilon; the third is printed first.\n\nOptions:";
  private static final String FOOTER =
      "\nExamples:\n  garrison privacy --rate 0.05 --noise 1.75 --steps 400\n  garrison privacy --rate 0.05 --epsilon 3 --steps 400\n  garrison privacy --home zurich\nSee docs/privacy.md.";

  private static final CommandSyntax SYNTAX =
      new CommandSyntax("garrison privacy [options]", HEADER, FOOTER);
  private static final Option<Double> RATE =
      SYNTAX.one(
          "rate",
          "Q",
          bounded(PrivacyBounds::rate),
          "the probability with which each row enters a gradient");
  private static final Option<Double> NOISE =
      SYNTAX.one(
          "noise",
          "SIGMA",
          bounded(PrivacyBounds::noise),
          "the deviation of the noise, as a multiple of the clipping norm");
  private static final Option<Integer> STEPS =
      SYNTAX.integer(
          "steps", "N", 1, "the gradients that a site computes: steps times local steps");
  private static final Option<Double> EPSILON =
      SYNTAX.one(
          "epsilon",
          "E",
          bounded(PrivacyBounds::epsilon),
          "the bound on the privacy loss of all steps together");
  private static final Option<Double> DELTA =
      SYNTAX
          .one(
              "delta",
              "D",
              bounded(PrivacyBounds::delta),
              "the guarantee's delta, well below one over the number of rows; default: 1e-5")
          .orElse("1e-5");
  private static final Option<Path> HOME =
      SYNTAX.path(
          "home",
          "DIR",
          "read this site's ledger, and count the steps that are left at --rate and --noise, or else at the latest settings");

  private PrivacyCommand() {}

  /** Runs the program and ends the process with its status. */
  public static void main(String[] words) {
    exit(() -> run(words));
  }

  /** Runs the program without ending the process; returns the exit status. */
  static int run(String... words) {
    return SYNTAX.run(
        words,
        arguments -> {
          System.out.println(HOME.isGiven(arguments) ? ledger(arguments) : plan(arguments));
          return 0;
        });
  }

  private static String plan(Arguments arguments) {
    if (!RATE.isGiven(arguments)
        || Stream.of(NOISE, STEPS, EPSILON).filter(option -> option.isGiven(arguments)).count()
            != 2) {
      throw new UserException(
          "expected --rate and two of --noise, --steps and --epsilon, or else --home; see garrison help privacy");
    }
    double delta = DELTA.get(arguments);
    long steps = STEPS.find(arguments).orElse(1);
    if (!EPSILON.isGiven(arguments)) {
      return "epsilon=%s delta=%s"
          .formatted(text(roundedUp(mechanism(arguments).epsilon(steps, delta))), text(delta));
    }
    double epsilon = EPSILON.get(arguments);
    if (STEPS.isGiven(arguments)) {
      double rate = RATE.get(arguments);
      return "noise=%s delta=%s"
          .formatted(text(SampledGaussian.noiseFor(rate, steps, epsilon, delta)), text(delta));
    }
    PrivacyAccount unspent =
        PrivacyAccount.of(new PrivacyBudget(epsilon, delta, OptionalInt.empty()));
    return "steps=%s delta=%s".formatted(unspent.gradientsLeft(mechanism(arguments)), text(delta));
  }

  private static String ledger(Arguments arguments) throws IOException {
    Option.refuseAny(
        arguments,
        "does not go with --home, whose ledger has its own; leave it out",
        STEPS,
        EPSILON,
        DELTA);
    Path home =
        HOME.find(arguments)
            .filter(Files::isDirectory)
            .orElseThrow(() -> HOME.expected("a site's home folder", HOME.text(arguments)));
    if (!PrivacyLedger.exists(home)) {
      throw HOME.refusal(
          home,
          "has no privacy ledger; either the site never joined with --privacy-budget, or its "
              + PrivacyLedger.FILE_NAME
              + " was lost");
    }
    PrivacyAccount account = LoggedCharges.checkedAccount(home);
    Optional<SampledGaussian> next =
        RATE.isGiven(arguments) || NOISE.isGiven(arguments)
            ? Optional.of(mechanism(arguments))
            : account.latest();
    return "%s\nepsilon=%s delta=%s steps=%s%s"
        .formatted(
            account.describe(),
            text(roundedUp(account.epsilon())),
            text(account.budget().delta()),
            account.gradients(),
            next.map(at ->
                    " steps-left=%s rate=%s noise=%s"
                        .formatted(account.answersLeft(at, 1), text(at.rate()), text(at.noise())))
                .orElse(""));
  }

  private static SampledGaussian mechanism(Arguments arguments) {
    String remedy = "give --rate and --noise together";
    return new SampledGaussian(RATE.required(arguments, remedy), NOISE.required(arguments, remedy));
  }

  private static Option.Parser<Double> bounded(DoubleUnaryOperator check) {
    return (given, name) -> {
      double value = Parsers.number(given, name);
      try {
        return check.applyAsDouble(value);
      } catch (UserException e) {
        // The message begins with the setting's name, which is the option's
        throw new UserException("--" + e.getMessage(), e);
      }
    };
  }
}
