package dev.garrison.benchmarks;

import com.google.common.collect.ImmutableList;
import com.google.common.io.Closer;
import com.google.common.math.Quantiles;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.MajorityVote;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.SignRow;
import dev.garrison.cluster.Change;
import dev.garrison.cluster.LocalWork;
import dev.garrison.cluster.RunSetup;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.remote.RemotePool;
import dev.garrison.cluster.tls.CertificateAuthority;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Option;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.process.ConsoleProgram;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;

/**
 * {@code bin/benchmark --codecs}: bytes that leave and arrive, and the time of a step, for every
 * codec, between this process and one per worker, under TLS. Exit status 2 for a mistake of the
 * user's.
 */
public final class CodecBenchmark extends ConsoleProgram {
  private static final int WARM_UP = 3;
  private static final float MOVE = 1e-6f;

  private static final CommandSyntax SYNTAX =
      BenchmarkProgram.chosenBy(
          "codecs",
          "garrison benchmark --codecs [--d D] [--n N] [--steps STEPS]",
          "Measures what each codec sends, and how long a step takes.");
  private static final Option<Integer> D =
      SYNTAX.integer("d", "D", 1, "parameters").orElse(25_000_000);
  private static final Option<Integer> N =
      SYNTAX.integer("n", "N", 1, "workers, each in a process of its own").orElse(8);
  private static final Option<Integer> STEPS =
      SYNTAX.integer("steps", "STEPS", 1, "measured").orElse(10);

  private final PrintStream out = System.out;
  private final Optional<CertificateAuthority> authority =
      Optional.of(CertificateAuthority.create("be"));
  private final int dimension;
  private final int workers;
  private final int steps;

  private CodecBenchmark(int dimension, int workers, int steps) {
    this.dimension = dimension;
    this.workers = workers;
    this.steps = steps;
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
            new CodecBenchmark(D.get(arguments), N.get(arguments), STEPS.get(arguments)).run());
  }

  private void run() throws IOException {
    out.printf(
        "%s; d = %d, n = %d, %d steps%n%n", BenchmarkProgram.machine(), dimension, workers, steps);
    out.println(
        "| codec | bytes out, worker and step | bytes in | of d/8, out and in | float32's, of these"
            + " | ms a step, median | ms a vote |");
    out.println("|---|---|---|---|---|---|---|");
    try (Closer closer = Closer.create()) {
      List<NodeProcess> nodes = NodeProcess.startAll(workers, authority, closer);
      double full = 0;
      for (String codec : List.of("float32", "bfloat16", "sign")) {
        Row row = measure(nodes, codec);
        full = full == 0 ? row.sent() + row.received() : full;
        print(codec, row, full);
      }
    }
  }

  /** Bytes of a worker and step, and milliseconds. */
  private record Row(double sent, double received, double step, double vote) {}

  private void print(String codec, Row row, double full) {
    double bits = Math.ceil(dimension / 8.0);
    out.printf(
        "| %s | %.0f | %.0f | %.3f, %.3f | %.2f | %.0f | %s |%n",
        codec,
        row.sent(),
        row.received(),
        row.sent() / bits,
        row.received() / bits,
        full / (row.sent() + row.received()),
        row.step(),
        row.vote() > 0 ? "%.1f".formatted(row.vote()) : "–");
    out.flush();
  }

  private Row measure(List<NodeProcess> nodes, String name) {
    ChosenCodec codec;
    try (PluginRegistry registry = PluginRegistry.load(List.of(Codec.KIND), List.of())) {
      codec = ChosenCodec.of(registry, PluginSpec.parse(name));
    }
    RunSetup run = WireBenchmark.wide(workers, dimension, codec);
    try (RemotePool pool = NodeProcess.pool(nodes, authority, run)) {
      return measure(pool);
    }
  }

  private Row measure(RemotePool pool) {
    Cohort cohort = new Cohort(workers, 0);
    MajorityVote rule = new MajorityVote(cohort, MajorityVote.Tie.POSITIVE, new Seed(1));
    float[] x = new float[dimension];
    double[] times = new double[steps];
    double[] votes = new double[steps];
    Optional<Change> change = Optional.empty();
    TrafficCounts before = TrafficCounts.NONE;
    for (int step = 0; step < WARM_UP + steps; step++) {
      if (step == WARM_UP) {
        before = pool.traffic();
      }
      try (Parameters parameters = Parameters.copyOf(x)) {
        long start = System.nanoTime();
        try (StepResults round =
            pool.step(
                new StepRequest(step, Optional.empty(), parameters, change, LocalWork.GRADIENT))) {
          long came = System.nanoTime();
          change = vote(rule, round);
          if (step >= WARM_UP) {
            times[step - WARM_UP] = (came - start) / 1e6;
            votes[step - WARM_UP] = change.isEmpty() ? 0 : (System.nanoTime() - came) / 1e6;
          }
        }
      }
      if (change.isPresent() && change.get() instanceof Change.Vote vote) {
        vote.vote().apply(vote.keep(), vote.move(), x, 0, dimension);
      }
    }
    TrafficCounts moved = pool.traffic().minus(before);
    if (moved.resent() > 0) {
      throw new IllegalStateException("nodes drifted " + moved.resent() + " times");
    }
    double each = (double) workers * steps;
    return new Row(
        moved.sent() / each,
        moved.received() / each,
        Quantiles.median().compute(times),
        Quantiles.median().compute(votes));
  }

  /** Empty if the proposals are no signs. */
  private Optional<Change> vote(MajorityVote rule, StepResults round) {
    ImmutableList<WorkerResult> answers = round.answers();
    if (answers.size() != workers) {
      throw new UserException("%d of %d proposals came".formatted(answers.size(), workers));
    }
    if (!(answers.get(0).proposal() instanceof Payload.Signs)) {
      return Optional.empty();
    }
    SignRow vote = new SignRow(dimension);
    rule.vote(
        Proposals.ofSigns(
            0,
            answers.stream().mapToInt(WorkerResult::worker).toArray(),
            answers.stream()
                .map(answer -> ((Payload.Signs) answer.proposal()).row())
                .toArray(SignRow[]::new)),
        vote);
    return Optional.of(new Change.Vote(vote, 1, MOVE));
  }
}
