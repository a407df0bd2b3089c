package dev.garrison.core;

import dev.garrison.core.files.Urls;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Paths as people write them, on command lines, in plugins' arguments, in environment variables and
 * in files. A shell expands {@code ~} at the beginning of a word only; here it means the home
 * folder at the beginning of every path.
 */
public final class UserPath {
  private UserPath() {}

  /**
   * Reads a path; {@code ~} and {@code ~/…} are in this process's user's home folder.
   *
   * @throws UserException if the text is no path, is a URL, or begins with somebody else's {@code
   *     ~name}
   */
  public static Path parse(String text) {
    return parse(text, System.getenv());
  }

  /**
   * As above.
   *
   * @param environment variables of the process, of which {@code HOME} goes before what Java knows
   */
  static Path parse(String text, Map<String, String> environment) {
    Urls.refuse(text);
    try {
      if (!text.startsWith("~")) {
        return Path.of(text);
      }
      if (text.length() > 1 && text.charAt(1) != '/') {
        throw new UserException(
            "\"%s\": ~ is your own home folder only; write the other one in full, or ./%s for a file of that name"
                .formatted(text, text));
      }
      Path rest = Path.of(text.substring(1).replaceFirst("^/+", ""));
      return Path.of(home(text, environment)).resolve(rest);
    } catch (InvalidPathException e) {
      throw new UserException("not a path: \"" + text + "\"", e);
    }
  }

  private static String home(String text, Map<String, String> environment) {
    String home = environment.getOrDefault("HOME", "");
    if (home.isEmpty()) {
      home = System.getProperty("user.home", "");
    }
    if (home.isEmpty() || home.equals("?")) {
      throw new UserException(
          "\"" + text + "\": no home folder is known; set HOME, or write the path in full");
    }
    return home;
  }
}
