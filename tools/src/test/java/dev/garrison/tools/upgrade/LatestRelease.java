package dev.garrison.tools.upgrade;

import com.google.common.io.MoreFiles;
import dev.garrison.testing.Engines;
import dev.garrison.testing.OwnJvm;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The latest release, as {@code .ci/engines} builds it; a test is skipped without it. It writes the
 * formats that cannot be stored as fixtures, because they hold private keys and expire.
 */
public final class LatestRelease {
  private static final String LIBRARIES = "runner/target/garrison/lib";

  private LatestRelease() {}

  /** The release's program of the same name as this class. */
  public static ProcessBuilder program(Class<?> main, String... words) {
    Path home = Engines.installed("released");
    ProcessBuilder builder = OwnJvm.brief(main, words);
    List<String> command = builder.command();
    command.set(
        command.indexOf("-cp") + 1,
        home.resolve(LIBRARIES) + "/*:" + home.resolve("tools/target/lib") + "/*");
    return builder;
  }

  /** Loads the release's classes, and none of this build's. */
  static URLClassLoader classes() throws IOException {
    List<URL> jars = new ArrayList<>();
    for (Path jar : MoreFiles.listFiles(Engines.installed("released").resolve(LIBRARIES))) {
      jars.add(jar.toUri().toURL());
    }
    return new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }
}
