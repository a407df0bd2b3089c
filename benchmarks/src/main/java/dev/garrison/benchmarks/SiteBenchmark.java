package dev.garrison.benchmarks;

import com.google.common.base.Preconditions;
import com.google.common.collect.Lists;
import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.math.Quantiles;
import com.google.common.net.HostAndPort;
import com.google.common.primitives.Ints;
import dev.garrison.cluster.FixedTimeout;
import dev.garrison.cluster.RunSetup;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.remote.RemotePool;
import dev.garrison.cluster.tls.CertificateAuthority;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.cli.Option;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.OneDnn;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.Machine;
import dev.garrison.sites.federation.Federation;
import dev.garrison.sites.server.SitePool;
import io.grpc.netty.shaded.io.netty.util.internal.PlatformDependent;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.IntStream;

/**
 * {@code garrison benchmark --sites}: the speed of sites beside that of deployed nodes, and the
 * server's memory for many sites. A step has no rule and no optimizer, which would hide
 * differences.
 */
final class SiteBenchmark extends ConsoleProgram {
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final int FEATURES = 97;

  /** Parameters for each hidden unit: its inputs, its bias, and two classes. */
  private static final int PER_UNIT = FEATURES + 3;

  private static final int WARM_UP_ROUNDS = 10;
  private static final int ROUNDS = 21;

  private static final CommandSyntax SYNTAX =
      BenchmarkProgram.chosenBy(
          "sites",
          "garrison benchmark --sites [--nodes N] [--steps STEPS] [--seats N] [--d D]",
          "Compares the speed of sites and deployed nodes, and measures the server's memory for many sites.");
  private static final Option<Integer> NODES =
      SYNTAX
          .integer("nodes", "N", 0, "processes of each kind, for the speed; default 2, 0 skips it")
          .orElse(2);
  private static final Option<Integer> STEPS =
      SYNTAX
          .integer("steps", "STEPS", 1, "of each of the " + ROUNDS + " alternating rounds")
          .orElse(50);
  private static final Option<Integer> SEATS =
      SYNTAX
          .integer("seats", "N", 0, "sites in one process, for the memory; default 200, 0 skips it")
          .orElse(200);
  private static final Option<Integer> D =
      SYNTAX.integer("d", "D", PER_UNIT, "parameters for the memory, roughly").orElse(500_000);

  private final Path dir;
  private final PluginRegistry registry;
  private final PluginSpec table;
  private long step;

  private SiteBenchmark(Path dir, PluginRegistry registry) throws IOException {
    this.dir = dir;
    this.registry = registry;
    SplittableRandom random = new SplittableRandom(1);
    Path file =
        Files.write(
            dir.resolve("table.csv"),
            IntStream.range(0, 50)
                .mapToObj(
                    row -> Ints.join(",", random.ints(FEATURES, 0, 30).toArray()) + "," + row % 2)
                .toList());
    table = PluginSpec.of("csv").set("file", file.toString()).set("label", "last");
    Files.writeString(dir.resolve(Schema.FILE_NAME), experiment(table).schema().toJson());
  }

  /** Runs the program and ends the process with its status. */
  public static void main(String[] words) {
    System.setProperty("garrison.log", "warn");
    exit(() -> program().run(words));
  }

  static BenchmarkProgram program() {
    return new BenchmarkProgram(
        SYNTAX,
        given -> {
          int nodes = NODES.get(given);
          int steps = STEPS.get(given);
          int seats = SEATS.get(given);
          int hidden = D.get(given) / PER_UNIT;
          Path dir = Files.createTempDirectory("garrison-sites-");
          try (PluginRegistry registry = NodeProcess.registry()) {
            System.out.printf("%s%n", BenchmarkProgram.machine());
            SiteBenchmark benchmark = new SiteBenchmark(dir, registry);
            if (seats > 0) {
              benchmark.memory(seats, hidden);
            }
            if (nodes > 0) {
              benchmark.speed(nodes, steps, 800);
            }
          } finally {
            MoreFiles.deleteRecursively(dir, RecursiveDeleteOption.ALLOW_INSECURE);
          }
        });
  }

  private Experiment experiment(PluginSpec spec) {
    return Experiment.create(registry, spec, new Seed(1));
  }

  private RunSetup setup(int workers, int hidden) {
    PluginSpec spec = table.set("model", "mlp,hidden:" + hidden);
    return WireBenchmark.run(
        spec, workers, PER_UNIT * hidden + 2, ChosenCodec.FLOAT32, experiment(spec).fingerprint());
  }

  private SitePool sites(RunSetup run, int perProcess, Closer closer) throws IOException {
    int seats = run.workers().count();
    Path folder = Files.createTempDirectory(dir, "federation");
    Federation federation = Federation.create(folder, Clock.systemUTC());
    Experiment served =
        experiment(
            PluginSpec.of("sites")
                .set("schema", dir.resolve(Schema.FILE_NAME).toString())
                .set("model", run.experiment().args().get("model")));
    SitePool pool =
        new SitePool(
            federation,
            run,
            (Federated) served,
            OneDnn.byDefault(),
            new SitePool.Patience(
                FixedTimeout.none(),
                seats,
                seats,
                () -> false,
                Optional.of(PATIENCE),
                Optional.empty()));
    closer.register(pool::close);
    int port = pool.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    List<String> invitations = new ArrayList<>();
    for (int seat = 0; seat < seats; seat++) {
      Path file = folder.resolve("site" + seat);
      federation
          .invite("site" + seat, HostAndPort.fromParts("127.0.0.1", port), PATIENCE)
          .write(file);
      invitations.add(file.toString());
    }
    for (List<String> some : Lists.partition(invitations, perProcess)) {
      // Sites that share a process are not timed, and start faster without the optimizing compiler
      Process process =
          NodeProcess.start(
              perProcess > 1 ? List.of("-XX:TieredStopAtLevel=1") : List.of(),
              SiteProcess.class,
              Lists.asList(table.toString(), some.toArray(String[]::new)));
      closer.register(() -> process.destroyForcibly().onExit().join());
    }
    pool.awaitReady(PATIENCE);
    return pool;
  }

  /** Makes steps; returns how many per second. */
  private double rate(WorkerPool pool, RunSetup run, int steps) {
    try (Parameters parameters = Parameters.copyOf(new float[run.dimension()])) {
      long start = System.nanoTime();
      for (int k = 0; k < steps; k++) {
        try (StepResults results = pool.step(step++, parameters)) {
          Preconditions.checkState(
              results.answers().size() == run.workers().count(), "a proposal is missing");
        }
      }
      return 1e9 * steps / (System.nanoTime() - start);
    }
  }

  private void speed(int count, int steps, int hidden) throws IOException {
    RunSetup run = setup(count, hidden);
    Optional<CertificateAuthority> authority = Optional.of(CertificateAuthority.create("be"));
    try (Closer closer = Closer.create()) {
      RemotePool nodes =
          NodeProcess.pool(NodeProcess.startAll(count, authority, closer), authority, run);
      closer.register(nodes::close);
      List<WorkerPool> pools = List.of(nodes, sites(run, 1, closer));
      double[][] rates = new double[2][ROUNDS];
      for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
        for (int turn = 0; turn < 2; turn++) {
          int kind = Math.floorMod(round + turn, 2);
          rates[kind][Math.max(0, round)] = rate(pools.get(kind), run, steps);
        }
      }
      Map<Integer, Double> ratio =
          Quantiles.quartiles()
              .indexes(1, 2, 3)
              .compute(
                  IntStream.range(0, ROUNDS)
                      .mapToDouble(round -> rates[1][round] / rates[0][round])
                      .toArray());
      System.out.printf(
          Locale.ROOT,
          "%d processes, d=%d: nodes %.0f steps/s, sites %.0f steps/s; median ratio %.2f, quartiles %.2f and %.2f%n",
          count,
          run.dimension(),
          Quantiles.median().compute(rates[0]),
          Quantiles.median().compute(rates[1]),
          ratio.get(2),
          ratio.get(1),
          ratio.get(3));
    }
  }

  /**
   * Bytes: the live heap with the peak of the network's buffers, and the peak of the resident set.
   */
  private record Use(long live, long resident) {}

  private void memory(int seats, int hidden) throws IOException {
    Use one = use(setup(1, hidden));
    RunSetup run = setup(seats, hidden);
    Use all = use(run);
    double row = Float.BYTES * 1e-6 * run.dimension();
    System.out.printf(
        Locale.ROOT,
        "%d sites, d=%d: beyond a run of one, each takes its row of %.2f MB and %.2f MB of live heap and buffers; by the resident set, %.2f MB%n",
        seats,
        run.dimension(),
        row,
        1e-6 * (all.live() - one.live()) / seats - row,
        1e-6 * (all.resident() - one.resident()) / seats - row);
  }

  private Use use(RunSetup run) throws IOException {
    LongAccumulator buffers = new LongAccumulator(Math::max, 0);
    LongAccumulator resident = new LongAccumulator(Math::max, 0);
    Runnable sample =
        () -> {
          // Netty counts its own buffers, and the JVM may count the same ones
          buffers.accumulate(PlatformDependent.usedDirectMemory());
          buffers.accumulate(
              ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                  .mapToLong(BufferPoolMXBean::getMemoryUsed)
                  .sum());
          resident.accumulate(Machine.memory().orElse(0L));
        };
    try (Closer closer = Closer.create()) {
      SitePool pool = sites(run, run.workers().count(), closer);
      ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
      closer.register(sampler::shutdownNow);
      var unused = sampler.scheduleAtFixedRate(sample, 0, 10, TimeUnit.MILLISECONDS);
      rate(pool, run, 4);
      sample.run();
      long peak = resident.get();
      System.gc();
      return new Use(
          ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() + buffers.get(), peak);
    }
  }
}
