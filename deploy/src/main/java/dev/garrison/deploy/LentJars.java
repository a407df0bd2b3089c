package dev.garrison.deploy;

import com.google.common.collect.ImmutableMap;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.util.stream.Collectors;

/**
 * Lets nodes on this machine run this program's jars, as the server does. That spares copying and
 * hashing them, and the nodes start from this program's archive of classes.
 */
final class LentJars {
  private static final String ARCHIVE = "-XX:SharedArchiveFile=";

  private LentJars() {}

  /** The variables that name the jars and the archive to a node's bin/launch. */
  static ImmutableMap<String, String> variables() {
    // As bin/launch wrote it, which keeps a node's command line short
    String classPath =
        DeployCommand.classPath().stream()
            .map(jar -> jar.toAbsolutePath().resolveSibling("*").toString())
            .distinct()
            .collect(Collectors.joining(File.pathSeparator));
    String archive = "";
    for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
      if (option.startsWith(ARCHIVE)) {
        archive = option.substring(ARCHIVE.length());
      }
    }
    return ImmutableMap.of("GARRISON_LENT_JARS", classPath, "GARRISON_LENT_ARCHIVE", archive);
  }
}
