package dev.garrison.tools.privacy;

import static dev.garrison.experiments.privacy.PrivacyBounds.roundedUp;
import static dev.garrison.experiments.privacy.PrivacyBounds.text;

import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.cli.Program;
import dev.garrison.experiments.privacy.PrivacyAccount;
import dev.garrison.experiments.privacy.PrivacyBounds;
import dev.garrison.experiments.privacy.PrivacyBudget;
import dev.garrison.experiments.privacy.PrivacyLedger;
import dev.garrison.experiments.privacy.SampledGaussian;
import dev.garrison.runner.process.ConsoleLog;
import dev.garrison.runner.process.Terminal;
import dev.garrison.sites.member.LoggedCharges;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;
import org.apache.commons.cli.Options;

/** The command {@code garrison privacy}. Its exit status is 0, or 2 for a user error. */
public final class PrivacyCommand {
  static {
    ConsoleLog.select();
  }

  private static final String HEADER =
      "Plans differentially private training, or shows what a site has spent. To plan, give --rate and two of --noise, --steps and --epsilon; the third is printed first.\n\nOptions:";
  private static final String FOOTER =
      "\nExamples:\n  garrison privacy --rate 0.05 --noise 1.75 --steps 400\n  garrison privacy --rate 0.05 --epsilon 3 --steps 400\n  garrison privacy --home zurich\nSee docs/privacy.md.";

  private PrivacyCommand() {}

  /** Runs the program and ends the process with its status. */
  public static void main(String[] words) {
    Terminal.writeToItDirectly();
    System.exit(run(words));
  }

  /** Runs the program without ending the process; returns the exit status. */
  static int run(String... words) {
    return Program.<RuntimeException>run(
        () -> {
          Arguments arguments = Arguments.parse(options(), words);
          if (arguments.has("help")) {
            System.out.print(
                HelpText.of(
                    Terminal.pageWidth(), "garrison privacy [options]", HEADER, options(), FOOTER));
          } else {
            System.out.println(arguments.has("home") ? ledger(arguments) : plan(arguments));
          }
          return 0;
        });
  }

  private static Options options() {
    OptionSet all = OptionSet.withHelp();
    all.one("rate", "Q", "the probability with which each row enters a gradient");
    all.one("noise", "SIGMA", "the deviation of the noise, as a multiple of the clipping norm");
    all.one("steps", "N", "the gradients that a site computes: steps times local steps");
    all.one("epsilon", "E", "the bound on the privacy loss of all steps together");
    all.one(
        "delta",
        "D",
        "the guarantee's delta, well below one over the number of rows; default: 1e-5");
    all.one(
        "home",
        "DIR",
        "read this site's ledger, and count the steps that are left at --rate and --noise, or else at the latest settings");
    return all.options();
  }

  private static String plan(Arguments arguments) {
    if (!arguments.has("rate")
        || Stream.of("noise", "steps", "epsilon").filter(arguments::has).count() != 2) {
      throw new UserException(
          "expected --rate and two of --noise, --steps and --epsilon, or else --home; see garrison help privacy");
    }
    double delta =
        arguments.has("delta") ? setting(arguments, "delta", PrivacyBounds::delta) : 1e-5;
    long steps = arguments.integer("steps", 1, 1);
    if (!arguments.has("epsilon")) {
      return "epsilon=%s delta=%s"
          .formatted(text(roundedUp(mechanism(arguments).epsilon(steps, delta))), text(delta));
    }
    double epsilon = setting(arguments, "epsilon", PrivacyBounds::epsilon);
    if (arguments.has("steps")) {
      double rate = setting(arguments, "rate", PrivacyBounds::rate);
      return "noise=%s delta=%s"
          .formatted(text(SampledGaussian.noiseFor(rate, steps, epsilon, delta)), text(delta));
    }
    PrivacyAccount unspent =
        PrivacyAccount.of(new PrivacyBudget(epsilon, delta, OptionalInt.empty()));
    return "steps=%s delta=%s".formatted(unspent.gradientsLeft(mechanism(arguments)), text(delta));
  }

  private static String ledger(Arguments arguments) {
    for (String option : List.of("steps", "epsilon", "delta")) {
      if (arguments.has(option)) {
        throw UserException.option(
            option, "does not go with --home, whose ledger has its own; leave it out");
      }
    }
    Path home =
        arguments
            .path("home")
            .filter(Files::isDirectory)
            .orElseThrow(
                () ->
                    UserException.expected(
                        "home", "a site's home folder", arguments.text("home").orElse("")));
    if (!PrivacyLedger.exists(home)) {
      throw UserException.option(
          "home",
          home,
          "has no privacy ledger; either the site never joined with --privacy-budget, or its "
              + PrivacyLedger.FILE_NAME
              + " was lost");
    }
    PrivacyAccount account;
    try {
      account = LoggedCharges.checkedAccount(home);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Optional<SampledGaussian> next =
        arguments.has("rate") || arguments.has("noise")
            ? Optional.of(mechanism(arguments))
            : account.latest();
    return "%s\nepsilon=%s delta=%s steps=%s%s"
        .formatted(
            account.describe(),
            text(roundedUp(account.epsilon())),
            text(account.budget().delta()),
            account.gradients(),
            next.map(
                    at ->
                        " steps-left=%s rate=%s noise=%s"
                            .formatted(
                                account.answersLeft(at, 1), text(at.rate()), text(at.noise())))
                .orElse(""));
  }

  private static SampledGaussian mechanism(Arguments arguments) {
    return new SampledGaussian(
        setting(arguments, "rate", PrivacyBounds::rate),
        setting(arguments, "noise", PrivacyBounds::noise));
  }

  private static double setting(Arguments arguments, String option, DoubleUnaryOperator check) {
    arguments.required(option, "give --rate and --noise together");
    double value = arguments.real(option, Double.NaN);
    try {
      return check.applyAsDouble(value);
    } catch (UserException e) {
      // The message begins with the setting's name, which is the option's
      throw new UserException("--" + e.getMessage(), e);
    }
  }
}
