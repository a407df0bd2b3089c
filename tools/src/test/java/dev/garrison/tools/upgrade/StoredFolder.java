package dev.garrison.tools.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import dev.garrison.compare.redteam.RedTeam;
import dev.garrison.compare.sweep.Sweep;
import dev.garrison.runner.Main;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import dev.garrison.tools.data.Data;
import dev.garrison.tools.signsgd.SignSgd;
import dev.garrison.tools.site.Site;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A copy of a folder that a release made; see {@code releases/make.sh} among the resources.
 *
 * @param line of {@code commands.txt}: the folder, the program and its words
 */
record StoredFolder(Path original, Path dir, List<String> line) {
  private static final Path RELEASES = Path.of("src/test/resources/releases");
  private static final ImmutableMap<String, Class<?>> PROGRAMS =
      ImmutableMap.of(
          "data",
          Data.class,
          "runner",
          Main.class,
          "redteam",
          RedTeam.class,
          "signsgd",
          SignSgd.class,
          "site",
          Site.class,
          "sweep",
          Sweep.class);

  /** Copies a folder, named like {@code 7340539/rfa}. */
  static StoredFolder copy(String name, Path into) throws IOException {
    Path original = RELEASES.resolve(name);
    Path dir = into.resolve(name.replace('/', '-'));
    try (Stream<Path> files = Files.walk(original)) {
      for (Path file : files.toList()) {
        Files.copy(file, dir.resolve(original.relativize(file)));
      }
    }
    return new StoredFolder(
        original,
        dir,
        Files.readAllLines(original.resolveSibling("commands.txt")).stream()
            .map(Splitter.on(' ')::splitToList)
            .filter(line -> original.endsWith(line.get(0)))
            .findFirst()
            .orElseThrow());
  }

  /** The arguments of the command that made it. */
  List<String> words() {
    return Stream.concat(line.stream().skip(2), Stream.of(dir.toString())).toList();
  }

  /** Gives that command again. */
  Outcome again(int status, String... more) {
    return run(
        status,
        PROGRAMS.get(line.get(1)),
        Stream.concat(words().stream(), Stream.of(more)).toArray());
  }

  /** Runs a program in this JVM, and checks its status. */
  static Outcome run(int status, Class<?> program, Object... arguments) {
    Object words = Stream.of(arguments).map(Object::toString).toArray(String[]::new);
    Method run =
        Stream.of(program.getDeclaredMethods())
            .filter(method -> method.getName().equals("run") && method.isVarArgs())
            .findFirst()
            .orElseThrow();
    run.setAccessible(true);
    Outcome outcome =
        Outcome.of(() -> {
          try {
            return (int)
                (run.getParameterCount() == 1
                    ? run.invoke(null, words)
                    : run.invoke(null, new StopSignal(), words));
          } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
          }
        });
    assertEquals(status, outcome.status(), outcome.out() + outcome.err());
    return outcome;
  }

  /** The hashes of all files in a folder, but for locks. */
  static Map<Path, HashCode> contents(Path dir) throws IOException {
    Map<Path, HashCode> hashes = new TreeMap<>();
    try (Stream<Path> files = Files.walk(dir)) {
      for (Path file :
          files.filter(one -> Files.isRegularFile(one) && !one.endsWith(".lock")).toList()) {
        hashes.put(dir.relativize(file), MoreFiles.asByteSource(file).hash(Hashing.sha256()));
      }
    }
    return hashes;
  }
}
