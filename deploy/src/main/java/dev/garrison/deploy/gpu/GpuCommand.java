package dev.garrison.deploy.gpu;

import dev.garrison.core.NativeLibrary;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.experiments.NvidiaDriver;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.process.ConsoleProgram;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** {@code garrison gpu}. Exit status 0, or 2 if the libraries cannot be installed. */
public final class GpuCommand extends ConsoleProgram {
  private static final String HEADER =
      "Downloads what --use-gpu needs beside NVIDIA's driver: TensorFlow's library for GPUs from"
          + " Maven Central, and CUDA 12 and cuDNN 9 from PyPI, under NVIDIA's licences. They go to"
          + " $GARRISON_GPU_DIR, or else to ~/.cache/garrison/gpu. The same command goes on after"
          + " an interruption.\n\nOptions:";

  /** A password in an address would be printed with it. */
  private static final Pattern ADDRESS =
      Pattern.compile("https?://([A-Za-z0-9][A-Za-z0-9.-]*)(:[0-9]{1,5})?(/[\\w.~+/-]*)?");

  private static final CommandSyntax SYNTAX =
      new CommandSyntax("garrison gpu install [options]", HEADER, "", "ACTION");
  private static final Option<String> INDEX_URL =
      SYNTAX.one(
          "index-url", "URL", "a mirror of https://pypi.org/simple; default: $PIP_INDEX_URL");
  private static final Option<String> MAVEN_REPOSITORY =
      SYNTAX.one("maven-repository", "URL", "a mirror of https://repo.maven.apache.org/maven2");

  private GpuCommand() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param args the command line, see {@code --help}
   */
  public static void main(String[] args) {
    exit(() -> run(NativeLibrary.gpuFolder(), System.getenv(), args));
  }

  /** Runs the program without ending the process; returns the exit status. */
  static int run(Optional<Path> folder, Map<String, String> environment, String... words) {
    return SYNTAX.run(
        words,
        given -> {
          String action = given.operand(0, "ACTION", "write garrison gpu install");
          if (!action.equals("install")) {
            throw new UserException("ACTION: expected install, got \"" + action + "\"");
          }
          install(
              folder.orElseThrow(() ->
                  new UserException(
                      "TensorFlow has a library for GPUs only on Linux x86-64; compute on the processor")),
              repositories(given, environment));
          return 0;
        });
  }

  private static void install(Path folder, Repositories repositories) {
    try {
      new GpuLibraries(folder).install(GpuArchive.pinned(), repositories);
    } catch (IOException e) {
      throw new UserException(
          "%s: cannot be written: %s; it needs 6.5 GB at first, and GARRISON_GPU_DIR names another folder"
              .formatted(folder, Reason.of(e)),
          e);
    }
    System.out.println("installed in " + folder);
    System.out.println(
        NvidiaDriver.firstCard()
            .map(card -> "--use-gpu now computes on " + card)
            .orElse("this machine shows no NVIDIA card, so --use-gpu computes on its processor"));
  }

  private static Repositories repositories(Arguments given, Map<String, String> environment) {
    String pip = environment.getOrDefault("PIP_INDEX_URL", "");
    String index = INDEX_URL.find(given).orElse(pip.isEmpty() ? "https://pypi.org/simple" : pip);
    String maven = MAVEN_REPOSITORY.find(given).orElse("https://repo.maven.apache.org/maven2");
    return new Repositories(
        address("--maven-repository", maven),
        address(INDEX_URL.isGiven(given) ? "--index-url" : "PIP_INDEX_URL", index));
  }

  private static URI address(String source, String text) {
    if (!ADDRESS.matcher(text).matches() || URI.create(text).getHost() == null) {
      throw new UserException(
          source + ": expected an address like https://HOST/PATH, without a user or password");
    }
    return URI.create(text.endsWith("/") ? text : text + "/");
  }
}
