package dev.garrison.deploy.launchers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.base.Stopwatch;
import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Finds and asks the programs of this machine. Any thread. */
public final class Programs {
  private static final int ANSWER_SECONDS = 25;
  private static final int LONGEST_ANSWER = 1 << 20;
  private static final int GLANCE_MILLIS = 10;

  private Programs() {}

  /** Whether there is a program at a path, or of a name in the PATH. */
  public static boolean exists(String name) {
    return name.contains("/")
        ? Files.isExecutable(Path.of(name))
        : Splitter.on(File.pathSeparatorChar)
            .splitToStream(Strings.nullToEmpty(System.getenv("PATH")))
            .anyMatch(folder -> Files.isExecutable(Path.of(folder, name)));
  }

  /**
   * Splits a command as a shell does.
   *
   * @param remedy what to do if there is no such program
   * @throws UserException if there is none
   */
  static ImmutableList<String> command(String command, String remedy) {
    ImmutableList<String> words = CommandWords.split(command);
    if (words.isEmpty()) {
      throw new UserException("expected a command like \"ssh -p 2222\", got nothing");
    }
    if (!exists(words.get(0))) {
      throw new UserException("no program \"" + words.get(0) + "\"; " + remedy);
    }
    return words;
  }

  /**
   * What a short command prints, on both of its outputs.
   *
   * @throws IOException if it fails or takes too long
   */
  public static String ask(List<String> words) throws IOException {
    return answer(new ProcessBuilder(words).redirectErrorStream(true).start(), "");
  }

  /**
   * Gives a process a short input and returns its standard output.
   *
   * @throws IOException if it fails or takes too long, with its last line
   */
  public static String answer(Process process, String input) throws IOException {
    try {
      String lost = "";
      try (OutputStream in = process.getOutputStream()) {
        in.write(input.getBytes(UTF_8));
      } catch (IOException e) {
        lost = Reason.of(e);
      }
      ByteArrayOutputStream output = new ByteArrayOutputStream();
      ByteArrayOutputStream errors = new ByteArrayOutputStream();
      Stopwatch waited = Stopwatch.createStarted();
      // Both outputs are read meanwhile, since a program with a full pipe never ends.
      while (!process.waitFor(GLANCE_MILLIS, TimeUnit.MILLISECONDS)) {
        if (waited.elapsed(TimeUnit.SECONDS) >= ANSWER_SECONDS) {
          throw new IOException("no answer for " + ANSWER_SECONDS + " s");
        }
        append(output, process.getInputStream(), process.getInputStream().available());
        append(errors, process.getErrorStream(), process.getErrorStream().available());
      }
      append(output, process.getInputStream(), LONGEST_ANSWER + 1);
      String out = output.toString(UTF_8);
      if (process.exitValue() != 0) {
        append(errors, process.getErrorStream(), LONGEST_ANSWER + 1);
        String all = lost + "\n" + out + errors.toString(UTF_8);
        throw new IOException(
            PeerText.clean(
                Iterables.getLast(
                    all.strip().lines().toList(), "exit status " + process.exitValue())));
      }
      return out.strip();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      process.destroyForcibly();
    }
  }

  private static void append(ByteArrayOutputStream read, InputStream stream, int mostBytes)
      throws IOException {
    read.writeBytes(stream.readNBytes(mostBytes));
    if (read.size() > LONGEST_ANSWER) {
      throw new IOException("its answer is longer than " + (LONGEST_ANSWER >> 20) + " MiB");
    }
  }
}
