package dev.garrison.core.files;

import dev.garrison.core.UserException;
import java.io.File;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps a URL from being taken for a local path, which would make a folder like {@code hdfs:}. */
public final class Urls {
  /**
   * One slash is enough: Hadoop writes {@code dbfs:/a}, and libraries for paths drop the second.
   */
  private static final Pattern START = Pattern.compile("([A-Za-z][A-Za-z0-9+.-]+):/+");

  private Urls() {}

  /**
   * Checks a text that is to name a local file or folder. The message has only the URL's scheme,
   * since the rest may hold a password.
   *
   * @throws UserException if it is a URL
   */
  public static void refuse(String text) {
    Matcher url = START.matcher(text);
    if (url.lookingAt()) {
      throw new UserException("\"%s…\" is a URL, not a local path".formatted(url.group()))
          .withRemedy(remedy(text, url.group(1)));
    }
  }

  private static String remedy(String text, String scheme) {
    if (new File(text).exists()) {
      return "put ./ before it to use what is in the local folder " + scheme + ":";
    }
    return scheme.equalsIgnoreCase("file")
        ? "write the path without file:"
        : "mount that storage, or use a local path and copy the files";
  }
}
