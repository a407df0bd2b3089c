package dev.garrison.compare.sweep.store;

import com.google.common.base.Splitter;
import dev.garrison.core.OptionValues;
import dev.garrison.core.ShellWords;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.runner.process.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Starts the processes that make a sweep's runs. Other machines must see Garrison, the data and the
 * store under the same paths.
 *
 * @param kind local, ssh, slurm or spark
 * @param hosts for ssh
 * @param submit the engine's program with its options, for a shell
 */
public record Engine(String kind, List<String> hosts, String submit) {
  /** The variable that tells a process on another machine that a sweep has started it. */
  public static final String SUPERVISED = "GARRISON_SUPERVISED";

  private static final Map<String, String> PROGRAMS =
      Map.of(
          "local",
          "",
          "ssh",
          "ssh -o BatchMode=yes -o ServerAliveInterval=15",
          "slurm",
          "sbatch",
          "spark",
          "spark-submit");

  /** Cancels the array when standard input ends. The first line of sbatch is the job's number. */
  private static final String ARRAY =
      "set -o pipefail; trap '' INT HUP; exec 3<&0; %s | { IFS=';' read -r job _ || exit; { read -r _ <&3; scancel \"$job\"; } & cat; kill $! 2>/dev/null; :; }";

  private static final int ARRAY_TASKS = 20;

  /** What Slurm's default MaxArraySize allows. */
  private static final int MOST_ARRAY_TASKS = 1000;

  /** The options that {@link #of} reads. */
  public static final OptionSet OPTIONS = new OptionSet();

  private static final Option<String> ON =
      OPTIONS.one(
          "on", "WHERE", "local, ssh:HOST,HOST, slurm or spark; the machines share a file system");
  private static final Option<String> SUBMIT =
      OPTIONS.one("submit", "COMMAND", "ssh, sbatch or spark-submit with options of your own");

  /** Reads {@code --on} and {@code --submit}. */
  public static Engine of(OptionValues options) {
    String on = ON.find(options).orElse("local");
    if (!on.matches("local|slurm|spark|ssh:[^-,][^,]*(,[^-,][^,]*)*")) {
      throw ON.expected("local, ssh:HOST,HOST, slurm or spark", on);
    }
    if (on.equals("local") && SUBMIT.isGiven(options)) {
      throw SUBMIT.refusal("goes with --on ssh:HOST, slurm or spark");
    }
    if (on.equals("spark") && options.has("processes")) {
      throw UserException.option("processes", "Spark decides that; leave it out");
    }
    String kind = on.replaceFirst(":.*", "");
    return new Engine(
        kind,
        kind.equals("ssh")
            ? Splitter.on(',').splitToList(on.substring("ssh:".length()))
            : List.of(),
        SUBMIT.find(options).orElse(PROGRAMS.get(kind)));
  }

  /** Whether the runs are made on this machine. */
  public boolean isLocal() {
    return kind.equals("local");
  }

  /** The default number of processes where cores and memory are unknown. */
  public int usualProcesses() {
    return kind.equals("slurm") ? ARRAY_TASKS : 1;
  }

  /**
   * Commands that work through a list, and end in order when their standard input ends.
   *
   * @param main the program's class
   * @param processes here, on each host, or in the array
   * @param runs that are to be made
   */
  public List<List<String>> commands(Class<?> main, Path list, int processes, int runs) {
    if (isLocal()) {
      return Collections.nCopies(
          processes,
          localCommand(main, List.of("work", list.toString(), "--end-with-stdin"), processes));
    }
    Path home = Path.of(System.getProperty("garrison.home"));
    List<String> words = new ArrayList<>(List.of("env", SUPERVISED + "=1"));
    Stream.of("GARRISON_DATA_DIR", "GARRISON_JAVA_OPTS")
        .filter(System.getenv()::containsKey)
        .forEach(name -> words.add(name + "=" + System.getenv(name)));
    words.addAll(List.of(home.resolve("bin/sweep").toString(), "work", list.toString()));
    String work =
        "cd %s && exec %s"
            .formatted(
                ShellWords.quoted(Path.of("").toAbsolutePath().toString()), ShellWords.join(words));
    Stream<String> scripts =
        switch (kind) {
          case "ssh" ->
              hosts.stream()
                  .flatMap(host -> Collections.nCopies(processes, host).stream())
                  .map(host -> "trap '' INT HUP; exec " + call(host, work + " --end-with-stdin"));
          case "slurm" ->
              Stream.of(
                  ARRAY.formatted(
                      call(
                          "--wait",
                          "--parsable",
                          "--job-name=garrison-sweep",
                          "--array=1-" + arrayTasks(processes),
                          "--signal=B:USR1@60",
                          "--output=" + logPattern(list),
                          "--wrap=" + work)));
          default ->
              Stream.of(
                  "exec "
                      + call(
                          "--class",
                          "dev.garrison.spark.Sweep",
                          sparkJar(home),
                          "" + runs,
                          work + " --limit 1 --end-with-stdin"));
        };
    return scripts.map(script -> List.of("bash", "-c", script)).toList();
  }

  /**
   * Slurm's pattern for the tasks' logs beside the list. It reads % in a folder's name too. After a
   * backslash it replaces nothing, so the tasks then share one log.
   */
  static String logPattern(Path list) {
    String folder = list.toAbsolutePath().getParent().toString();
    return folder.contains("\\")
        ? folder.replace("\\", "\\\\") + "/slurm.out"
        : folder.replace("%", "%%") + "/slurm-%A_%a.out";
  }

  /** The command of one of so many processes, which share this machine's cores. */
  static List<String> localCommand(Class<?> main, List<String> words, int processes) {
    int cores = Math.max(1, Runtime.getRuntime().availableProcessors() / processes);
    return ChildJvm.command(List.of("-XX:ActiveProcessorCount=" + cores), main, words);
  }

  static int arrayTasks(int processes) {
    if (processes > MOST_ARRAY_TASKS) {
      System.err.printf(
          "note: --processes: using %d, the most that Slurm allows in an array by default%n",
          MOST_ARRAY_TASKS);
    }
    return Math.min(processes, MOST_ARRAY_TASKS);
  }

  private String call(String... words) {
    return submit + " " + ShellWords.join(List.of(words));
  }

  private static String sparkJar(Path home) {
    return Stream.of("spark/target/garrison-spark.jar", "spark/garrison-spark.jar")
        .map(home::resolve)
        .filter(Files::exists)
        .findFirst()
        .orElseThrow(() ->
            ON.refusal("spark", "garrison-spark.jar is not built; run mvn -B package -DskipTests"))
        .toString();
  }
}
