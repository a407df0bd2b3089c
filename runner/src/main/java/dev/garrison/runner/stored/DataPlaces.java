package dev.garrison.runner.stored;

import com.google.common.collect.ImmutableSet;
import java.util.regex.Pattern;

/** The arguments that say where data are. Stored work knows its data by their fingerprint. */
public final class DataPlaces {
  private static final ImmutableSet<String> NAMES =
      ImmutableSet.of(
          "data-dir",
          "file",
          "test-file",
          "validation-file",
          "notes-file",
          "schema",
          "saved-model");

  /** A value ends at a comma, a closing parenthesis, or the next {@code name:} of a list. */
  private static final Pattern ARGUMENT =
      Pattern.compile(
          "(?<=^|[,( ])("
              + String.join("|", NAMES)
              + "|(?<=saved-model,)path):(\\([^()]*\\)|[^,()]*?(?=$|[,()]| [\\w-]+:))");

  private DataPlaces() {}

  /** Whether an argument of an experiment is a path. */
  public static boolean isPlace(String experiment, String argument) {
    return NAMES.contains(argument)
        || (experiment.equals("saved-model") && argument.equals("path"));
  }

  /** Removes the paths from specs, nested ones too, so that the rest can be compared. */
  public static String removedFrom(String specs) {
    return ARGUMENT.matcher(specs).replaceAll("$1:");
  }
}
