package dev.garrison.deploy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.testing.Engines;
import dev.garrison.testing.OwnJvm;
import dev.garrison.testing.RunningProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the tests on real engines share. Every process of a test has the test's folder in its
 * environment, and is known by that.
 */
@Tag("process")
@Tag("extras")
public abstract class EngineSuite {
  private static final String RUN =
      "--aggregator multi-krum --nb-workers 11 --nb-decl-byz-workers 2 --nb-real-byz-workers 2"
          + " --attack reverse --learning-rate-args initial-rate:0.1 --evaluation-delta -1";

  /** A narrow convolutional net. Without a timeout, so that a busy machine changes no bit. */
  protected static final String THIRTY =
      RUN
          + " --experiment digits --model cnn,conv1:4,conv2:8 --step-timeout none --max-step 30 --checkpoint-dir run";

  /** Without its length and its folder. */
  protected static final String LIGHT =
      RUN + " --experiment digits,model:logistic --worker-momentum 0.5";

  protected static final String ENDLESS = LIGHT + " --max-step 10000000 --checkpoint-dir run";

  private static final String THIRTIETH = "model.ckpt-30.data-00000-of-00001";

  /** PEM blocks, a key on P-256 without its block, and a Spark task's token. */
  private static final Pattern SECRET =
      Pattern.compile(
          "PRIVATE KEY|BEGIN CERTIFICATE|AgEAMBMGByqGSM49|CAQAwEwYHKoZIzj0|garrison-token-[0-9a-f]");

  private static byte[] inOneProcess;

  @TempDir protected Path folder;
  protected final Path root = Path.of(System.getProperty("garrison.root")).normalize();
  protected final Map<String, String> variables = new HashMap<>();

  @BeforeEach
  final void mark() {
    Engines.assume();
    variables.putAll(
        Map.of(
            "GARRISON_TEST",
            folder.toString(),
            "GARRISON_HOME",
            root.toString(),
            "JAVA_HOME",
            System.getProperty("java.home"),
            "HOME",
            folder.toString(),
            "XDG_CONFIG_HOME",
            folder + "/.config",
            "OMPI_ALLOW_RUN_AS_ROOT",
            "1",
            "OMPI_ALLOW_RUN_AS_ROOT_CONFIRM",
            "1",
            "GARRISON_JAVA_OPTS",
            OwnJvm.BRIEF
                // On a busy machine, the process that makes a class archive would outlast the test
                + " -Xshare:auto -Djava.io.tmpdir="
                + folder
                + " -Dorg.bytedeco.javacpp.cachedir="
                + System.getProperty("user.home")
                + "/.javacpp/cache"));
  }

  @AfterEach
  final void killAll() {
    until(
        "all have ended",
        () -> {
          List<ProcessHandle> left = processes("");
          left.forEach(ProcessHandle::destroyForcibly);
          return left.isEmpty();
        });
  }

  /** Starts a command line in the test's folder; {@code BIN} is Garrison's. */
  protected final RunningProgram start(String command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
                "bash", "-c", "exec " + command.replace("BIN/", "\"$GARRISON_HOME\"/bin/"))
            .directory(folder.toFile());
    builder.environment().putAll(variables);
    return new RunningProgram(builder);
  }

  /** Runs a command that must succeed; returns its output. */
  protected final String run(String command) throws Exception {
    try (RunningProgram program = start(command)) {
      assertEquals(0, program.status(), program::text);
      return program.text();
    }
  }

  /** A deployment of three nodes, without its launcher and its run. */
  protected static String deploy(int... ports) {
    return "BIN/deploy --deploy --id ps:0 --omit --cluster '{\"ps\":[\"127.0.0.1:1\"],\"workers\":[%s]}' "
        .formatted(
            Arrays.stream(ports)
                .mapToObj(port -> "\"127.0.0.1:" + port + "\"")
                .collect(Collectors.joining(",")));
  }

  /** Makes the checkpoint that engines are compared with, once for all tests. */
  protected final void trainInOneProcess() throws Exception {
    if (inOneProcess == null) {
      run("BIN/runner " + THIRTY + "-here");
      inOneProcess = Files.readAllBytes(folder.resolve("run-here").resolve(THIRTIETH));
    }
  }

  /** Runs a command with {@link #THIRTY}, compares its checkpoint, and returns its output. */
  protected final String assertSameBits(String command) throws Exception {
    trainInOneProcess();
    double start = System.currentTimeMillis() / 1e3;
    String said = run(command);
    System.out.printf(
        "first step after %.0f s: %s%n",
        steps("run").get(0).wallTime() - start, command.replace(THIRTY, "..."));
    assertTrue(said.contains("traffic: "), said);
    assertArrayEquals(
        inOneProcess, Files.readAllBytes(folder.resolve("run").resolve(THIRTIETH)), said);
    assertNothingIsLeft();
    return said;
  }

  /** Waits until the latest step of a run had all workers, or until it lacked some. */
  protected final void awaitStep(String run, boolean whole) {
    until(
        whole ? "a step has all workers" : "a step lacks workers",
        () -> {
          List<StepMetrics> steps = steps(run);
          return !steps.isEmpty() && Iterables.getLast(steps).missing().isEmpty() == whole;
        });
  }

  /** Waits for a step without some workers, and then for one with all. */
  protected final void awaitLossAndReturn(String run, Executable kill) throws Throwable {
    awaitStep(run, true);
    int before = steps(run).size();
    kill.execute();
    until(
        "a step lacks workers",
        () -> steps(run).stream().skip(before).anyMatch(step -> !step.missing().isEmpty()));
    awaitStep(run, true);
  }

  /** After a run was ended from outside: every step was made once, and the last one is saved. */
  protected final void assertEndedInOrder(String run) {
    assertNothingIsLeft();
    List<StepMetrics> steps = steps(run);
    assertEquals(
        LongStream.rangeClosed(1, steps.size()).boxed().toList(),
        steps.stream().filter(step -> !step.skipped()).map(StepMetrics::step).toList());
    assertTrue(
        Files.exists(folder.resolve(run).resolve("model.ckpt-" + steps.size() + ".index")),
        () -> steps.size() + " steps, " + Arrays.toString(folder.resolve(run).toFile().list()));
  }

  protected final void assertNothingIsLeft() {
    until(
        "nothing of Garrison's is left",
        Duration.ofMinutes(1),
        () -> processes("dev.garrison.").isEmpty());
  }

  /**
   * Looks at the processes, at all files but the user's own credentials and the programs, and at
   * further texts.
   */
  protected final void assertNoSecretShows(String... texts) throws Exception {
    assertFalse(processes("dev.garrison.").isEmpty());
    for (ProcessHandle process : processes("")) {
      assertFalse(
          SECRET.matcher(proc(process, "cmdline") + proc(process, "environ")).find(),
          proc(process, "cmdline"));
    }
    for (String text : texts) {
      assertFalse(SECRET.matcher(text).find(), text);
    }
    try (RunningProgram grep =
        start(
            "grep -rlsE -D skip --exclude-dir=.config --exclude='*.jar' --exclude='*.so' --exclude='*.gz' '"
                + SECRET
                + "' .")) {
      grep.status();
      assertEquals("", grep.text());
    }
  }

  protected final List<StepMetrics> steps(String run) {
    List<StepMetrics> all = new ArrayList<>();
    Path file = folder.resolve(run).resolve("metrics.csv");
    try {
      if (Files.exists(file) && Files.size(file) > 0) {
        MetricsFile.read(file, all::add);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return all;
  }

  /** This test's processes with a text in their command line. */
  protected final List<ProcessHandle> processes(String part) {
    return ProcessHandle.allProcesses()
        .filter(process ->
            proc(process, "environ").contains("GARRISON_TEST=" + folder + "\0")
                && proc(process, "cmdline").contains(part))
        .toList();
  }

  /** Empty if the process has ended, or is another user's. */
  protected static String proc(ProcessHandle process, String file) {
    try {
      return Files.readString(Path.of("/proc", "" + process.pid(), file), ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }

  /** Polls: an engine tells nobody of changes. */
  protected static void until(String what, BooleanSupplier condition) {
    until(what, Duration.ofMinutes(4), condition);
  }

  private static void until(String what, Duration most, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() - start < most.toNanos(), "waited in vain until " + what);
      Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(250));
    }
  }

  /** Writes a grid of two runs; returns the command that sweeps it. */
  protected final String sweep(int steps) throws IOException {
    Files.writeString(
        folder.resolve("grid.json"),
        "{experiment: blobs, aggregator: median, 'nb-workers': 3, seeds: 2, 'max-step': "
            + steps
            + "}");
    return "BIN/sweep grid.json ";
  }

  /** Waits for a process that makes a sweep's runs. */
  protected final ProcessHandle sweepWorker() {
    Supplier<Optional<ProcessHandle>> worker =
        () ->
            processes("Sweep\0work").stream()
                .filter(process -> proc(process, "comm").startsWith("java"))
                .findFirst();
    until("a sweep's process is there", () -> worker.get().isPresent());
    return worker.get().orElseThrow();
  }
}
