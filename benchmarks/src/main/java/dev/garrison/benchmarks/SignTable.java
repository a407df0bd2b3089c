package dev.garrison.benchmarks;

import com.google.common.math.LinearTransformation;
import com.google.common.math.PairedStatsAccumulator;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.cli.Option;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.process.ConsoleProgram;
import java.io.PrintStream;

/**
 * {@code bin/benchmark --signs}: how long packing, unpacking, applying and voting on packed signs
 * take in one thread, as a Markdown table. Exit status 2 for a mistake of the user's.
 */
public final class SignTable extends ConsoleProgram {
  private static final int[] WORKERS = {1, 2, 4, 8, 16, 32};

  private static final CommandSyntax SYNTAX =
      BenchmarkProgram.chosenBy(
          "signs",
          "garrison benchmark --signs [--d D]",
          "Times packing, unpacking, applying and voting on packed signs, in one thread.");
  private static final Option<Integer> D =
      SYNTAX.integer("d", "D", 1, "parameters").orElse(25_000_000);

  private final PrintStream out = System.out;
  private final int d;

  private SignTable(int d) {
    this.d = d;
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
    return new BenchmarkProgram(SYNTAX, arguments -> new SignTable(D.get(arguments)).run());
  }

  private void run() {
    out.printf(
        "%s, java %s, one thread, kernels %s%n%n",
        System.getProperty("os.arch"), Runtime.version(), Vectors.implementation());
    out.printf("| d=%,d | n | median ms | least to greatest | GB/s of floats | ms per row |%n", d);
    out.println("|---|---|---|---|---|---|");
    try (SignRows rows = new SignRows(d)) {
      print("pack", 1, rows::pack);
      print("unpack", 1, rows::unpack);
      print("apply", 1, rows::apply);
      double[] votes = new double[WORKERS.length];
      for (int i = 0; i < WORKERS.length; i++) {
        votes[i] = print("vote", WORKERS[i], rows.vote(WORKERS[i], 0));
      }
      print("vote, 1% silent", 8, rows.vote(8, 0.01));
      out.println();
      line(votes);
    }
  }

  /** Prints a row of the table and returns its median. */
  private double print(String what, int n, Runnable call) {
    double[] times = RuleTimer.times(call);
    out.printf(
        "| %s | %d | %.2f | %.2f-%.2f | %.1f | %.3f |%n",
        what, n, times[1], times[0], times[2], 4e-6 * n * d / times[1], times[1] / n);
    return times[1];
  }

  /** The straight line nearest to the votes' times, and how far they are from it. */
  private void line(double[] times) {
    PairedStatsAccumulator points = new PairedStatsAccumulator();
    for (int i = 0; i < times.length; i++) {
      points.add(WORKERS[i], times[i]);
    }
    LinearTransformation line = points.leastSquaresFit();
    double farthest = 0;
    for (int i = 0; i < times.length; i++) {
      farthest = Math.max(farthest, Math.abs(times[i] - line.transform(WORKERS[i])));
    }
    out.printf(
        "vote: %.2f ms + %.3f ms per row; the farthest of the %d times is %.2f ms off that line%n",
        line.transform(0), line.slope(), times.length, farthest);
  }
}
