package dev.garrison.compare.options;

import com.google.common.collect.Sets;
import dev.garrison.core.OptionValues;
import dev.garrison.core.ShellWords;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.shortform.ShortForm;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.cli.Options;

/**
 * Lets a program that compares runs take {@code FILE --label NAME}, as {@code garrison train} does.
 */
public final class ShortFormOptions {
  private final ShortForm form;
  private final Arguments given;
  private final Set<String> own;

  private ShortFormOptions(ShortForm form, Arguments given, Set<String> own) {
    this.form = form;
    this.given = given;
    this.own = own;
  }

  /**
   * Reads a command line, but not its data. Returns empty for the full form, and for a call for
   * help.
   *
   * @param options all options of the program
   * @param own the names of those that the task does not depend on
   */
  public static Optional<ShortFormOptions> parse(
      Options options, Set<String> own, String... words) {
    Arguments given = Arguments.parse(options, List.of("FILE..."), words);
    return OptionSet.HELP.isGiven(given)
        ? Optional.empty()
        : ShortForm.of(given, own).map(form -> new ShortFormOptions(form, given, own));
  }

  /** Returns the options as they were typed. */
  public OptionValues given() {
    return given;
  }

  /**
   * Chooses the task and the defence, prints them, and returns the program's full command line.
   *
   * @param unwanted options of a run that are kept only if the user gave them
   */
  public String[] expand(String program, Set<String> unwanted) {
    List<String> words =
        Request.arguments(form.expand().toArray(String[]::new))
            .without(Sets.difference(unwanted, given.given()))
            .with(given.without(Sets.difference(given.given(), own)))
            .words();
    System.out.println("command: garrison " + program + " " + ShellWords.join(words));
    form.choices().forEach(line -> System.out.println("chosen: " + line));
    if (!unwanted.contains(Flags.AGGREGATOR.name())) {
      form.defence()
          .ifPresent(defence -> {
            defence.noteLines().forEach(System.out::println);
            defence.warnings().forEach(line -> System.err.println("warn: " + line));
          });
    }
    return words.toArray(String[]::new);
  }
}
