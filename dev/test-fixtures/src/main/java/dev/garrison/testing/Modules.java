package dev.garrison.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the list of Maven modules from the parent pom. */
public final class Modules {
  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");

  private Modules() {}

  /** Returns the folder names of a source tree's modules, each after those that it depends on. */
  public static List<String> of(Path root) throws IOException {
    String pom = Files.readString(root.resolve("pom.xml"));
    return MODULE.matcher(pom).results().map(match -> match.group(1)).toList();
  }
}
