package dev.garrison.runner.shortform;

import dev.garrison.core.UserException;
import java.util.regex.Pattern;

/**
 * Reminds of {@code --plugins} when a rule or attack is unknown. Otherwise the author of {@code
 * my-median} is only advised to take the bundled {@code median}.
 */
final class PluginsHint {
  private static final Pattern UNKNOWN_NAME =
      Pattern.compile(".*unknown (aggregator|pre-aggregator|attack) \".*available: .*");

  private PluginsHint() {}

  /** The error with the hint, if it is one line about such a name, and has no remedy yet. */
  static UserException addTo(UserException error) {
    boolean applies =
        error.remedy().isEmpty() && UNKNOWN_NAME.matcher(error.getMessage()).matches();
    return applies ? error.withRemedy("one of your own needs --plugins FOLDER") : error;
  }
}
