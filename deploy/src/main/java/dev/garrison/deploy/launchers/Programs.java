package dev.garrison.deploy.launchers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Finds and asks the programs of this machine. Any thread. */
public final class Programs {
  private static final int ANSWER_SECONDS = 25;
  private static final int LONGEST_ANSWER = 1 << 16;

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
      if (!process.waitFor(ANSWER_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("no answer for " + ANSWER_SECONDS + " s");
      }
      String out = new String(process.getInputStream().readNBytes(LONGEST_ANSWER), UTF_8);
      if (process.exitValue() != 0) {
        String all =
            lost
                + "\n"
                + out
                + new String(process.getErrorStream().readNBytes(LONGEST_ANSWER), UTF_8);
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
}
