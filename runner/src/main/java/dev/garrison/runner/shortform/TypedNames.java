package dev.garrison.runner.shortform;

import dev.garrison.core.UserException;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.options.Flags;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes an error name an option as it was typed, like {@code --dataset} or {@code --lr}. */
public final class TypedNames {

  private static final Pattern UNKNOWN_NAME =
      Pattern.compile(".*unknown (aggregator|pre-aggregator|attack) \".*available: .*");

  private TypedNames() {}

  /**
   * The same error, under the option's alias or shorthand if the command line has that. If it lacks
   * {@code --plugins}, the error may get a hint at that option.
   */
  public static UserException in(UserException error, String... words) {
    UserException named =
        Stream.concat(shorthands(error, words), aliases(error, words))
            .findFirst()
            .map(name -> error.renamed("--" + name))
            .orElse(error);
    return value(Flags.PLUGINS.name(), words).isPresent() ? named : withPluginsHint(named);
  }

  /** The error as one in the value of a deployer's {@code --runner}, which has these words. */
  public static UserException inRunner(UserException error, String runner) {
    return in(error, runner.split("\\s+")).inOption("runner");
  }

  private static Stream<String> aliases(UserException error, String... words) {
    return Flags.all()
        .filter(option -> error.option().equals(Optional.of(option.name())))
        .flatMap(option -> option.alias().stream())
        .filter(alias -> value(alias, words).isPresent());
  }

  /** They become the experiment's arguments, so only its message tells which one is at fault. */
  private static Stream<String> shorthands(UserException error, String... words) {
    if (!error.option().equals(Optional.of(Flags.EXPERIMENT.name()))) {
      return Stream.empty();
    }
    String problem = error.getMessage().replaceFirst("^\\S+ ", "");
    return Flags.SHORTHANDS.stream()
        .filter(key -> value(key, words).filter(given -> isAbout(problem, key, given)).isPresent());
  }

  private static boolean isAbout(String problem, String key, String given) {
    String name = Pattern.quote(given.replaceFirst(",.*", ""));
    String openings = "unknown %1$s |%2$s: |(\\S+: )?(argument %1$s |%1$s %2$s[ :])";
    return Pattern.compile(openings.formatted(key, name)).matcher(problem).lookingAt();
  }

  /** The word after an option, or after its equals sign. */
  private static Optional<String> value(String option, String... words) {
    String prefix = "--" + option + "=";
    for (int i = words.length - 1; i >= 0; i--) {
      if (words[i].startsWith(prefix)) {
        return Optional.of(words[i].substring(prefix.length()));
      } else if (prefix.equals(words[i] + "=")) {
        return Optional.of(i + 1 < words.length ? words[i + 1] : "");
      }
    }
    return Optional.empty();
  }

  /** Like {@link Program#run}, for a program that takes the options of a run. */
  public static <E extends Exception> int run(String[] words, Program.Body<E> body) throws E {
    return Program.<E>run(() -> {
      try {
        return body.run();
      } catch (UserException e) {
        throw in(e, words);
      }
    });
  }

  /**
   * Reminds of {@code --plugins} if an error is one line about an unknown rule or attack, and has
   * no remedy yet. Otherwise the author of {@code my-median} is only advised to take the bundled
   * {@code median}.
   */
  private static UserException withPluginsHint(UserException error) {
    boolean applies =
        error.remedy().isEmpty() && UNKNOWN_NAME.matcher(error.getMessage()).matches();
    return applies ? error.withRemedy("one of your own needs --plugins FOLDER") : error;
  }
}
