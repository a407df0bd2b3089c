package dev.garrison.tools.predict;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.io.MoreFiles;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Program;
import dev.garrison.core.files.Json;
import dev.garrison.core.text.Escape;
import dev.garrison.runner.process.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Runs each untrusted model in a process of its own, with limits on time and memory. This process
 * opens none of a model's files. Models run one at a time, so that none can starve another.
 */
final class VoterProcess {
  private static final Logger LOG = LogManager.getLogger();
  private static final int MOST_CLAIM_BYTES = 4 << 20;
  private static final int MOST_LOG_BYTES = 1 << 16;
  private static final int MOST_WARNINGS = 5;
  private static final int MOST_CHARACTERS = 500;

  /**
   * The heap's limit does not cover TensorFlow's tensors, and Linux's limit on data does. That
   * limit also counts the unused stacks of native threads, so they get the usual 8 MB.
   */
  private static final String LIMITED =
      "ulimit -c 0; ulimit -s 8192; ulimit -d \"$1\"; echo 1000 >/proc/self/oom_score_adj; shift; exec \"$@\"";

  private final VoteRequest request;
  private final Path input;
  private final Duration timeout;
  private final Set<String> relayed = new HashSet<>();

  VoterProcess(VoteRequest request, Path input) throws IOException {
    this.request = request;
    this.input = input;
    timeout = request.timeoutFor(input);
  }

  /**
   * Lets a model vote.
   *
   * @param results an empty folder
   * @throws UserException with the reason why the model is a missing vote
   */
  Ballot run(Path model, Path results) throws IOException {
    Path log = results.resolve("log");
    int status =
        await(
            new ProcessBuilder(command(model, results))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start());
    String said = MoreFiles.asByteSource(log).slice(0, MOST_LOG_BYTES).asCharSource(UTF_8).read();
    if (status != 0) {
      throw new UserException(reason(model, status, said));
    } else if (Files.size(results.resolve(Voter.CLAIMS)) > MOST_CLAIM_BYTES) {
      throw new UserException("the names of its columns and classes take more than 4 MB");
    }
    lines(said, "warn: ")
        .limit(MOST_WARNINGS)
        .filter(relayed::add)
        .forEach(text -> LOG.warn("{}: {}", model, text));
    return new Ballot(
        model.toString(),
        Json.parse(Files.readString(results.resolve(Voter.CLAIMS)), ModelClaims.class),
        results.resolve(Voter.VOTES));
  }

  private List<String> command(Path model, Path results) {
    List<String> command =
        new ArrayList<>(
            List.of("/bin/sh", "-c", LIMITED, "voter", Long.toString(1024L * request.megabytes())));
    command.addAll(
        ChildJvm.command(
            List.of(
                "-Xms128m",
                "-Xmx" + request.megabytes() / 2 + "m",
                "-XX:ErrorFile=" + results.resolve("crash"),
                "-Dgarrison.log=warn"),
            Voter.class,
            Stream.of(model, input, request.tableFormat(), request.trusted(), results)
                .map(Object::toString)
                .toList()));
    return command;
  }

  private int await(Process process) throws IOException {
    try {
      if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new UserException(
            "it did not finish within %d s; --model-timeout allows more"
                .formatted(timeout.toSeconds()));
      }
      return process.exitValue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while a model voted", e);
    } finally {
      process.destroyForcibly().onExit().join();
    }
  }

  private String reason(Path model, int status, String said) {
    if (status != Program.USER_ERROR
        && Stream.of("memory", "OOM", "bad_alloc").anyMatch(said::contains)) {
      return "it needs more than %d MB of memory; --model-memory allows more"
          .formatted(request.megabytes());
    }
    return lines(said, "error: ")
        .findFirst()
        .map(text -> text.replaceFirst("^" + Pattern.quote(model + ": "), ""))
        .orElse("it crashed with status " + status);
  }

  /** Messages quote the model's files, so they are shortened, and lose their control characters. */
  private static Stream<String> lines(String said, String prefix) {
    return said.lines()
        .filter(line -> line.startsWith(prefix))
        .map(line ->
            Escape.oneLine(
                Ascii.truncate(line.substring(prefix.length()), MOST_CHARACTERS, "...")));
  }
}
