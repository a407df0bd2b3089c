package dev.garrison.benchmarks;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.io.Closer;
import com.google.common.math.Quantiles;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import dev.garrison.cluster.RunSetup;
import dev.garrison.cluster.SharedSetup;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.remote.RemoteEvaluator;
import dev.garrison.cluster.remote.RemotePool;
import dev.garrison.cluster.tls.CertificateAuthority;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Option;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.process.ConsoleProgram;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * {@code bin/benchmark --wire}: how fast parameters travel to nodes and proposals back, between
 * processes on this machine. Exit status 2 for a mistake of the user's.
 */
public final class WireBenchmark extends ConsoleProgram {
  private static final Duration PATIENCE = Duration.ofSeconds(120);
  private static final int MLP_DIMENSION = 79_510;
  private static final int WARM_UP = 5;

  private static final CommandSyntax SYNTAX =
      BenchmarkProgram.chosenBy(
          "wire",
          "garrison benchmark --wire [--d D] [--nodes N] [--steps STEPS] [--insecure]",
          "Times the transfer of parameters and proposals between local processes.");
  private static final Option<Integer> D =
      SYNTAX.integer("d", "D", 1, "parameters").orElse(25_000_000);
  private static final Option<Integer> NODES =
      SYNTAX.integer("nodes", "N", 1, "worker processes for steps per second").orElse(4);
  private static final Option<Integer> STEPS =
      SYNTAX.integer("steps", "STEPS", 1, "of each measurement").orElse(30);
  private static final Option<Boolean> INSECURE =
      SYNTAX.flag("insecure", "plain text instead of TLS 1.3");

  private final PrintStream out = System.out;
  private final Optional<CertificateAuthority> authority;

  private WireBenchmark(boolean tls) {
    authority = tls ? Optional.of(CertificateAuthority.create("be")) : Optional.empty();
  }

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line
   */
  public static void main(String[] words) {
    exit(() -> program().run(words));
  }

  static BenchmarkProgram program() {
    return new BenchmarkProgram(
        SYNTAX,
        arguments ->
            new WireBenchmark(!INSECURE.isGiven(arguments))
                .run(D.get(arguments), NODES.get(arguments), STEPS.get(arguments)));
  }

  private void run(int d, int nodes, int steps) throws IOException {
    out.printf(
        "%s, %s%n", BenchmarkProgram.machine(), authority.isPresent() ? "TLS 1.3" : "plain text");
    vectors(d, steps);
    steps(nodes, 20 * steps);
  }

  static RunSetup wide(int workers, int d, ChosenCodec codec) {
    PluginSpec wide = new PluginSpec("wide", ImmutableMap.of("parameters", Integer.toString(d)));
    return run(wide, workers, d, codec, new WideExperiment(d).fingerprint());
  }

  static RunSetup run(
      PluginSpec experiment, int workers, int dimension, ChosenCodec codec, DataFingerprint data) {
    return new RunSetup(
        experiment,
        ReplicaOptions.defaults(),
        new WorkerSettings(
            workers, ImmutableSet.of(), ImmutableSet.of(), Optional.empty(), 0, new Seed(1)),
        dimension,
        0,
        codec,
        new SharedSetup(data, ImmutableMap.of(), Optional.empty()));
  }

  /**
   * One node. An evaluation is parameters out, and a model that looks at one of them; a step that
   * is asked again is parameters out and the last proposal in: neither computes anything.
   */
  private void vectors(int d, int steps) throws IOException {
    RunSetup run = wide(1, d, ChosenCodec.FLOAT32);
    Optional<Credentials> own = authority.map(all -> all.issue(NodeProcess.SERVER));
    try (NodeProcess node = new NodeProcess(0, authority);
        RemotePool pool = NodeProcess.pool(List.of(node), authority, run);
        RemoteEvaluator evaluator = new RemoteEvaluator(node.address(), own, run);
        Parameters parameters = Parameters.copyOf(new float[d])) {
      Cost outwards = cost(steps, node, () -> evaluate(evaluator, parameters));
      long before = allocated();
      Cost both = cost(steps, node, () -> step(pool, 0, parameters));
      long bytes = (allocated() - before) / (steps + WARM_UP);
      print("parameters out", d, outwards);
      print("proposal in", d, both.minus(outwards));
      out.printf("heap allocated here by a step: %.1f%% of the vector%n", 25.0 * bytes / d);
    }
  }

  /** Of one transfer, in milliseconds: by the clock, and of both processes' processors. */
  private record Cost(double clock, double here, double there) {
    Cost minus(Cost other) {
      return new Cost(clock - other.clock, here - other.here, there - other.there);
    }
  }

  private static Cost cost(int steps, NodeProcess node, Runnable what) {
    for (int i = 0; i < WARM_UP; i++) {
      what.run();
    }
    double here = processorMillis();
    double there = node.processorMillis();
    double clock = median(steps, what);
    return new Cost(
        clock, (processorMillis() - here) / steps, (node.processorMillis() - there) / steps);
  }

  private static double processorMillis() {
    return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
            .getProcessCpuTime()
        / 1e6;
  }

  private void print(String what, int d, Cost cost) {
    out.printf(
        "d=%d: %s %.1f ms (%.2f GB/s), processor time %.0f ms here, %.0f ms at the node%n",
        d, what, cost.clock(), 4e-6 * d / cost.clock(), cost.here(), cost.there());
  }

  private static void evaluate(RemoteEvaluator evaluator, Parameters parameters) {
    if (evaluator.evaluate(0, parameters, PATIENCE).isEmpty()) {
      throw new UserException("the node does not evaluate");
    }
  }

  private static long allocated() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    return Arrays.stream(threads.getThreadAllocatedBytes(threads.getAllThreadIds())).sum();
  }

  private void steps(int nodes, int steps) throws IOException {
    boolean mnist = System.getenv("GARRISON_DATA_DIR") != null;
    PluginSpec experiment = PluginSpec.parse((mnist ? "mnist" : "digits") + ",model:mlp");
    RunSetup run = run(experiment, nodes, MLP_DIMENSION, ChosenCodec.FLOAT32, data(experiment));
    try (Closer closer = Closer.create()) {
      List<NodeProcess> processes = NodeProcess.startAll(nodes, authority, closer);
      try (RemotePool pool = NodeProcess.pool(processes, authority, run);
          Parameters parameters = Parameters.copyOf(new float[MLP_DIMENSION])) {
        long[] step = new long[1];
        for (int i = 0; i < 20 * WARM_UP; i++) {
          step(pool, step[0]++, parameters);
        }
        double before = processorMillis(processes);
        double milliseconds = median(steps, () -> step(pool, step[0]++, parameters));
        out.printf(
            "%s, %d worker processes: %.2f ms a step, %.0f steps/s, processor time %.2f ms in"
                + " all%n",
            experiment,
            nodes,
            milliseconds,
            1e3 / milliseconds,
            (processorMillis(processes) - before) / steps);
      }
    }
  }

  private static DataFingerprint data(PluginSpec experiment) {
    try (PluginRegistry registry = NodeProcess.registry()) {
      return Experiment.create(registry, experiment, new Seed(1)).fingerprint();
    }
  }

  private static double processorMillis(List<NodeProcess> nodes) {
    return processorMillis() + nodes.stream().mapToDouble(NodeProcess::processorMillis).sum();
  }

  static void step(RemotePool pool, long step, Parameters parameters) {
    try (StepResults round = pool.step(step, parameters)) {
      if (round.answers().isEmpty()) {
        throw new UserException("no proposal came");
      }
    }
  }

  /** The median time of something, in milliseconds. */
  static double median(int times, Runnable what) {
    double[] milliseconds = new double[times];
    for (int i = 0; i < times; i++) {
      long start = System.nanoTime();
      what.run();
      milliseconds[i] = (System.nanoTime() - start) / 1e6;
    }
    return Quantiles.median().compute(milliseconds);
  }
}
