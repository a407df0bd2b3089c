package dev.garrison.benchmarks;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.io.Closer;
import dev.garrison.cluster.FixedTimeout;
import dev.garrison.cluster.RunSetup;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.dial.Dialler;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.mpi.MpiWorld;
import dev.garrison.cluster.remote.RemotePool;
import dev.garrison.cluster.tls.CertificateAuthority;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.cli.Option;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.process.ConsoleProgram;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code mpirun -np 4 bin/benchmark --mpi}: the same exchange over MPI, plain TCP and TLS, in
 * turns. A step that is asked again computes nothing: parameters go out and the last proposals come
 * in.
 */
public final class MpiBenchmark extends ConsoleProgram {
  private static final int WARM_UP = 5;

  private static final CommandSyntax SYNTAX =
      BenchmarkProgram.chosenBy(
          "mpi",
          "mpirun -np 4 garrison benchmark --mpi [--d D] [--steps STEPS]",
          "Times MPI beside TCP on this machine, with a worker for each rank but the first.");
  private static final Option<Integer> D =
      SYNTAX.integer("d", "D", 1, "parameters").orElse(25_000_000);
  private static final Option<Integer> STEPS =
      SYNTAX.integer("steps", "STEPS", 1, "of each transport").orElse(21);

  private MpiBenchmark() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line
   */
  public static void main(String[] words) {
    exit(() -> program().run(words));
  }

  static BenchmarkProgram program() {
    return new BenchmarkProgram(SYNTAX, arguments -> run(D.get(arguments), STEPS.get(arguments)));
  }

  private static void run(int d, int steps) throws IOException {
    MpiWorld world = MpiWorld.get();
    if (world.rank().rank() > 0) {
      try (PluginRegistry registry = NodeProcess.registry()) {
        world.serve(registry);
      }
      return;
    }
    int workers = world.routes().size();
    RunSetup run = WireBenchmark.wide(workers, d, ChosenCodec.FLOAT32);
    try (Closer all = Closer.create()) {
      Map<String, RemotePool> pools = new LinkedHashMap<>();
      ImmutableMap.of(
              "MPI",
              world.routes(),
              "TCP, plain",
              nodes(workers, Optional.empty(), all),
              "TCP, TLS",
              nodes(workers, Optional.of(CertificateAuthority.create("be")), all))
          .forEach((name, routes) -> {
            RemotePool pool =
                new RemotePool(
                    routes,
                    run,
                    FixedTimeout.none(),
                    workers,
                    0,
                    Optional.empty(),
                    () -> false,
                    Optional.of(Duration.ofMinutes(2)),
                    Optional.empty());
            all.register(pool::close);
            pool.awaitReady(Duration.ZERO);
            pools.put(name, pool);
          });
      System.out.printf(
          "d=%d, %d workers, java %s; median (minimum to maximum) of %d steps%n",
          d, workers, Runtime.version(), steps);
      measure(pools, d, steps)
          .forEach((name, times) -> {
            Collections.sort(times);
            System.out.printf(
                "%s: %.0f ms (%.0f to %.0f), %.2f GB/s%n",
                name,
                times.get(steps / 2),
                times.get(0),
                times.get(steps - 1),
                8e-6 * d * workers / times.get(steps / 2));
          });
    }
  }

  private static Map<String, List<Double>> measure(
      Map<String, RemotePool> pools, int d, int steps) {
    Map<String, List<Double>> times = new LinkedHashMap<>();
    try (Parameters parameters = Parameters.copyOf(new float[d])) {
      for (int step = -WARM_UP; step < steps; step++) {
        if (step == 0) {
          times.clear();
        }
        pools.forEach((name, pool) ->
            times
                .computeIfAbsent(name, absent -> new ArrayList<>())
                .add(WireBenchmark.median(1, () -> WireBenchmark.step(pool, 0, parameters))));
      }
    }
    return times;
  }

  private static ImmutableList<Route> nodes(
      int count, Optional<CertificateAuthority> authority, Closer all) throws IOException {
    ImmutableList.Builder<Route> routes = ImmutableList.builder();
    for (NodeProcess node : NodeProcess.startAll(count, authority, all)) {
      routes.add(
          new Dialler(node.address(), authority.map(signer -> signer.issue(NodeProcess.SERVER))));
    }
    return routes.build();
  }
}
