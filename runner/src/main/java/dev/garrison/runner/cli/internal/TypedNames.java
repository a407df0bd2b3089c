package dev.garrison.runner.cli.internal;

import dev.garrison.core.UserException;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.options.internal.Flags;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes an error name an option as it was typed, like {@code --dataset} or {@code --lr}. */
public final class TypedNames {
  private TypedNames() {}

  /** The same error, under the option's alias if the command line has that. */
  public static UserException in(UserException error, String... words) {
    return Flags.all()
        .filter(option -> error.option().equals(Optional.of(option.name())))
        .flatMap(option -> option.alias().stream())
        .map(alias -> "--" + alias)
        .filter(alias -> Stream.of(words).anyMatch(word -> (word + "=").startsWith(alias + "=")))
        .findFirst()
        .map(error::renamed)
        .orElse(error);
  }

  /** Like {@link Program#run}, for a program that takes the options of a run. */
  public static <E extends Exception> int run(String[] words, Program.Body<E> body) throws E {
    return Program.<E>run(
        () -> {
          try {
            return body.run();
          } catch (UserException e) {
            throw in(e, words);
          }
        });
  }
}
