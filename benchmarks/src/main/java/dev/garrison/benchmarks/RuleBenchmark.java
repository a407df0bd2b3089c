package dev.garrison.benchmarks;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableMap;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.OptionValues;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.Parsers;
import dev.garrison.core.files.Durable;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.pages.Html;
import dev.garrison.runner.process.ConsoleProgram;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * {@code bin/benchmark}: how long every rule and pre-aggregator takes at given n, f and d, beside
 * the time this machine needs to read the rows once. Exit status 2 for a mistake of the user's.
 */
public final class RuleBenchmark extends ConsoleProgram {
  private static final List<PluginKind<?>> KINDS = List.of(Aggregator.KIND, PreAggregator.KIND);
  private static final int[] WORKERS = {10, 20, 50, 100, 200, 500, 1000};

  /** Beyond this, only named rules are timed: some take hours. */
  private static final int USUAL_WORKERS = 200;

  private static final int[] DIMENSIONS = {10_000, 100_000, 1_000_000, 10_000_000};

  /** Options that, as the first word, have {@code bin/benchmark} start another program. */
  private static final ImmutableMap<String, String> OTHERS =
      ImmutableMap.of(
          "wire",
          "as the first word: time transfers between processes; see --wire --help",
          "peers",
          "as the first word: time how nodes without a server swap models",
          "signs",
          "as the first word: time packed signs; see --signs --help",
          "sites",
          "as the first word: compare sites with deployed nodes; see --sites --help",
          "codecs",
          "as the first word: measure what codecs send; see --codecs --help");

  private static final CommandSyntax SYNTAX =
      new CommandSyntax(
          "garrison benchmark [--n N] [--f F] [--d D] [options]",
          "Times every rule and pre-aggregator.\n\nOptions:",
          "");
  private static final Option<Integer> N = SYNTAX.integer("n", "N", 1, "workers").orElse(20);
  private static final Option<Integer> F =
      SYNTAX.integer("f", "F", 0, "declared Byzantine ones").orElse(4);
  private static final Option<Integer> D =
      SYNTAX.integer("d", "D", 1, "parameters").orElse(1_000_000);
  private static final Option<List<String>> ONLY =
      SYNTAX.parsed(
          "only",
          "NAMES",
          names -> List.of(names.split(",", -1)),
          "rules to time, comma-separated, or pipelines like nnm+median; default all");
  private static final Option<Path> SAVE_ROWS =
      SYNTAX
          .one(
              "save-rows",
              "FILE",
              RuleBenchmark::output,
              "write the n rows as big-endian floats, for other programs")
          .unsetBy(Option.NO_PATH);
  private static final Option<Path> CSV =
      SYNTAX
          .one("csv", "FILE", RuleBenchmark::output, "also write the table to this file")
          .unsetBy(Option.NO_PATH);
  private static final Option<Path> SCALING =
      SYNTAX
          .one(
              "scaling",
              "FILE",
              RuleBenchmark::output,
              "go through many n and d, unless they are given, with f = n/5, and draw it: .png, .svg, or neither for both")
          .unsetBy(Option.NO_PATH);

  static {
    OTHERS.forEach(SYNTAX::flag);
  }

  private final PrintStream out = System.out;
  private final List<Timing> timings = new ArrayList<>();

  private final Supplier<Double> peak = Suppliers.memoize(ArithmeticPeak::termsPerMillisecond);

  private RuleBenchmark() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line
   */
  public static void main(String[] words) {
    exit(() -> program().run(words));
  }

  static BenchmarkProgram program() {
    return new BenchmarkProgram(SYNTAX, arguments -> new RuleBenchmark().run(arguments));
  }

  private void run(Arguments arguments) throws IOException {
    for (String other : OTHERS.keySet()) {
      if (arguments.has(other)) {
        throw UserException.option(other, "another benchmark; give it as the first word");
      }
    }

    int n = N.get(arguments);
    int f = F.get(arguments);
    int d = D.get(arguments);
    // Now, not when minutes of work want to be written
    Optional<Path> csv = CSV.find(arguments);
    Optional<Path> scaling = SCALING.find(arguments);
    Optional<Path> saved = SAVE_ROWS.find(arguments);
    if (saved.isPresent() && scaling.isPresent()) {
      throw SAVE_ROWS.refusal("--scaling has rows of many sizes; give one of the two");
    }
    Optional<List<String>> only = ONLY.find(arguments);
    try (PluginRegistry registry = PluginRegistry.load(KINDS, List.of())) {
      RuleTimer timer = timer(registry, only);
      out.printf("%s, kernels %s%n", BenchmarkProgram.machine(), Vectors.implementation());
      if (scaling.isPresent()) {
        sweep(timer, arguments);
        ScalingChart.write(timings, scaling.get());
      } else {
        time(timer, n, f, d);
      }
    }
    if (saved.isPresent()) {
      Rows.write(Rows.random(n, d), saved.get());
    }
    if (csv.isPresent()) {
      writeCsv(csv.get());
    }
  }

  private static RuleTimer timer(PluginRegistry registry, Optional<List<String>> only) {
    try {
      return new RuleTimer(registry, only);
    } catch (UserException e) {
      throw e.inOption("only");
    }
  }

  private static Path output(OptionValues given, String option) {
    Path file = Parsers.path(given, option);
    OutputPlace.checkFile(option, file);
    return file;
  }

  private void sweep(RuleTimer timer, Arguments arguments) {
    int[] workers =
        N.isGiven(arguments)
            ? new int[] {N.get(arguments)}
            : IntStream.of(WORKERS)
                .filter(n -> n <= USUAL_WORKERS || ONLY.isGiven(arguments))
                .toArray();
    int[] dimensions = D.isGiven(arguments) ? new int[] {D.get(arguments)} : DIMENSIONS;
    out.printf(
        "%d sizes: this takes about %s, and longer where a step takes seconds%n",
        workers.length * dimensions.length,
        Html.duration(workers.length * dimensions.length * timer.seconds()));
    long most = Runtime.getRuntime().maxMemory() / 3;
    for (int n : workers) {
      for (int d : dimensions) {
        if ((long) n * d * Float.BYTES > most) {
          out.printf(
              "n=%d d=%d: left out, the rows alone are %d MB%n", n, d, (long) n * d / 250_000);
        } else {
          time(timer, n, F.find(arguments).orElse(n / 5), d);
        }
      }
    }
  }

  private void time(RuleTimer timer, int n, int f, int d) {
    if (f > n) {
      throw F.expected("at most n = " + n, f);
    }
    float[][] rows = Rows.random(n, d);
    double floor = timer.floor(rows);
    out.printf(
        "%nn=%d f=%d d=%d: reading the rows takes %.3f ms (%.1f GB/s)%n",
        n, f, d, floor, gigabytes(n, d) / floor * 1e3);
    double atPeak = n * (n - 1.0) / 2 * d / peak.get();
    out.printf("all distances at the arithmetic peak take %.3f ms%n", atPeak);
    out.printf("%-28s %12s %12s %9s %9s%n", "rule", "median ms", "spread ms", "x floor", "GB/s");
    timer.time(
        rows,
        f,
        floor,
        timing -> {
          out.printf(
              "%-28s %12.3f %12s %9.1f %9.1f%n",
              timing.name(),
              timing.median(),
              "%.3f-%.3f".formatted(timing.least(), timing.greatest()),
              timing.median() / floor,
              gigabytes(n, d) / timing.median() * 1e3);
          timings.add(timing);
        },
        refusal -> out.println(refusal));
    if (atPeak > 0 && !timings.isEmpty()) {
      timings.add(new Timing("distances at the peak", n, f, d, atPeak, atPeak, atPeak, floor));
    }
  }

  private static double gigabytes(int n, int d) {
    return (double) n * d * Float.BYTES / 1e9;
  }

  private void writeCsv(Path file) throws IOException {
    StringBuilder text = new StringBuilder("rule,n,f,d,median_ms,least_ms,greatest_ms,floor_ms\n");
    for (Timing timing : timings) {
      text.append(timing.csv()).append('\n');
    }
    Durable.write(file, text.toString());
  }
}
