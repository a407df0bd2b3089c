package dev.garrison.tools.signsgd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A study that was ended in whatever way, and goes on when the same command is given, leaves the
 * files of one that nobody disturbed.
 */
class StudyResumeTest {
  private static final int EPOCHS = 20;
  private static final int STEPS_PER_EPOCH = 63;
  private static final String WORDS =
      "4 logreg -net logregnet --momentum 0.9 -b 1 -v 2 --checkpoint-period 0 -e " + EPOCHS;

  @TempDir private Path folder;

  /** Does something after every epoch, on the thread that measured it. */
  @FunctionalInterface
  private interface AfterEpoch {
    void accept(int epoch) throws IOException;
  }

  private static String[] words(Path results, String words) {
    return (words + " --results " + results).split(" ");
  }

  /** What a program prints after every epoch calls back. */
  private static PrintStream calling(AfterEpoch after, OutputStream out) {
    return new PrintStream(out, true, UTF_8) {
      @Override
      public void print(Object printed) {
        super.print(printed);
        String text = printed.toString();
        if (text.startsWith("epoch ")) {
          try {
            after.accept(Integer.parseInt(text.substring(6, text.indexOf('/'))));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        }
      }
    };
  }

  private static Outcome run(Path results, StopSignal stop, AfterEpoch after, String words) {
    return Outcome.of(() -> {
      System.setOut(calling(after, System.out));
      return SignSgd.run(stop, words(results, words));
    });
  }

  private static Outcome complete(Path results) {
    Outcome outcome = run(results, new StopSignal(), epoch -> {}, WORDS);
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private static Path dir(Path results) {
    return SignSgdRequest.of(SignSgdRequest.SYNTAX.parse(words(results, WORDS))).folder();
  }

  /** Whether the run would resume from a later epoch than that. */
  private static boolean isSavedAfter(int epoch, Path results) throws IOException {
    try (Stream<Path> files = Files.list(dir(results))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".index"))
          .anyMatch(name -> Long.parseLong(name.replaceAll("\\D", "")) >= epoch * STEPS_PER_EPOCH);
    }
  }

  private static void assertWentOn(Outcome outcome) {
    assertTrue(
        outcome.err().lines().anyMatch(line -> line.matches(".*resuming with epoch \\d+ of 20")),
        outcome.err());
    assertFalse(outcome.out().contains("epoch 1/20"), outcome.out());
  }

  /** All files, to the byte but for times. */
  private static void assertSame(Path expected, Path actual) throws IOException {
    assertEquals(names(expected), names(actual));
    for (String name : names(expected)) {
      Path one = expected.resolve(name);
      Path other = actual.resolve(name);
      if (name.equals("metrics.csv")) {
        int[] untimed = {0, 2, 3, 4, 7, 10, 11, 12, 13, 14, 15, 16, 17, 18};
        assertEquals(columns(one, ",", untimed), columns(other, ",", untimed), name);
      } else if (name.equals("eval")) {
        assertEquals(columns(one, "\t", 1, 2, 3), columns(other, "\t", 1, 2, 3), name);
      } else if (name.equals("outcome.json")) {
        String ended = "\"ended\": .*";
        assertEquals(
            Files.readString(one).replaceFirst(ended, ""),
            Files.readString(other).replaceFirst(ended, ""));
      } else if (!Set.of("run.json", "report.html", "digests.json").contains(name)) {
        assertArrayEquals(Files.readAllBytes(one), Files.readAllBytes(other), name);
      }
    }
  }

  private static TreeSet<String> names(Path dir) throws IOException {
    try (Stream<Path> files = Files.walk(dir)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> dir.relativize(file).toString())
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  private static List<String> columns(Path file, String separator, int... wanted)
      throws IOException {
    return Files.readAllLines(file).stream()
        .map(line -> line.split(separator, -1))
        .map(cells -> Arrays.stream(wanted).mapToObj(i -> cells[i]).toList().toString())
        .toList();
  }

  /** What is on the disk is what a killed process leaves, while other threads write. */
  @Test
  @Tag("long")
  void goesOnFromWhatIsOnTheDiskAtAnyMoment() throws IOException {
    Path whole = folder.resolve("whole");
    List<Path> killed = new ArrayList<>();
    Outcome undisturbed =
        run(
            whole,
            new StopSignal(),
            epoch -> {
              int next = killed.isEmpty() ? 1 : 8;
              if (killed.size() < 2 && isSavedAfter(next, whole)) {
                killed.add(folder.resolve("killed-at-" + epoch));
                copy(dir(whole), dir(killed.get(killed.size() - 1)));
              }
            },
            WORDS);
    assertEquals(0, undisturbed.status(), undisturbed.err());
    assertEquals(2, killed.size());
    assertTrue(names(dir(whole)).stream().noneMatch(name -> name.contains("ckpt")));
    for (Path results : killed) {
      assertWentOn(complete(results));
      assertSame(dir(whole), dir(results));
    }
  }

  /** Checkpoints first: in a copy that takes its time no other file may be older than they. */
  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to);
    for (String name : List.of(".*\\.index", ".*\\.data.*", "[^.]*(\\.csv|\\.json)?")) {
      // Not by walking the folder, which fails where a file goes away meanwhile
      for (String file : from.toFile().list()) {
        if (file.matches(name) && Files.isRegularFile(from.resolve(file))) {
          try {
            Files.copy(from.resolve(file), to.resolve(file));
          } catch (NoSuchFileException e) {
            // An old checkpoint, removed since: the latest ones are there
            assertTrue(file.contains("ckpt"), file);
          }
        }
      }
    }
  }

  @Test
  @Tag("gate")
  void goesOnWhereItWasStopped() throws IOException {
    Path whole = folder.resolve("whole");
    complete(whole);
    Path stopped = folder.resolve("stopped");
    for (int last : new int[] {3, 12}) {
      StopSignal stop = new StopSignal();
      Outcome outcome =
          run(
              stopped,
              stop,
              epoch -> {
                if (epoch == last) {
                  stop.ask();
                }
              },
              WORDS);
      assertEquals(143, outcome.status(), outcome.err());
      assertTrue(outcome.err().contains("the same command resumes from there"), outcome.err());
    }
    Outcome others = run(stopped, new StopSignal(), epoch -> {}, WORDS.replace("-v 2", "-v 1"));
    assertEquals(2, others.status());
    assertTrue(others.err().contains("is of the run that would resume, and not asked for now"));
    assertWentOn(complete(stopped));
    assertSame(dir(whole), dir(stopped));
  }

  /** Another process: makes the study, and stands still once it could go on from epoch 5. */
  static final class Child {
    private Child() {}

    public static void main(String[] words) {
      Path results = Path.of(words[words.length - 1]);
      PrintStream out = System.out;
      System.setOut(
          calling(
              epoch -> {
                if (isSavedAfter(5, results)) {
                  out.println("ready");
                  System.in.read();
                }
              },
              OutputStream.nullOutputStream()));
      SignSgd.main(words);
    }
  }

  @Test
  @Tag("process")
  @Tag("long")
  void goesOnAfterSigkill() throws Exception {
    Path killed = folder.resolve("killed");
    Process process =
        OwnJvm.brief(Child.class, words(killed, WORDS))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (BufferedReader out = process.inputReader(UTF_8)) {
      assertEquals("ready", out.readLine());
      Outcome second = run(killed, new StopSignal(), epoch -> {}, WORDS);
      assertEquals(2, second.status());
      assertTrue(second.err().contains("is being made by another process"), second.err());
    } finally {
      process.destroyForcibly();
    }
    assertNotEquals(0, process.waitFor());
    assertWentOn(complete(killed));
    Path whole = folder.resolve("whole");
    complete(whole);
    assertSame(dir(whole), dir(killed));
  }
}
