package dev.garrison.tools.replay;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.math.Quantiles;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.NotEnoughProposalsException;
import dev.garrison.aggregators.Pipeline;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleCalls;
import dev.garrison.attacks.KnownDefence;
import dev.garrison.compare.options.Defences;
import dev.garrison.compare.output.Chart;
import dev.garrison.compare.output.TextTable;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.core.checks.PluginChecks;
import dev.garrison.core.cli.Program;
import dev.garrison.results.figures.Axes;
import dev.garrison.results.figures.Figure;
import dev.garrison.results.figures.Means;
import dev.garrison.results.figures.Panel;
import dev.garrison.runner.config.CommandInputs;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.records.RecordedStep;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.trainers.server.Defence;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jfree.data.Range;
import org.jfree.data.xy.YIntervalSeriesCollection;

/** Runs defences over a run's recorded steps, and reports their {@link Measures}. One thread. */
final class RuleReplay {
  private record Line(String rule, long step, Measures measures, String excluded) {}

  private final Map<String, Defence> defences = new LinkedHashMap<>();
  private final List<Line> lines = new ArrayList<>();
  private final NavigableMap<Long, Path> files;
  private final Path out;
  private final Set<String> skipping = new HashSet<>();
  private RecordedStep current;

  RuleReplay(PluginRegistry registry, Path dir, OptionValues run, OptionValues asked)
      throws IOException {
    files = RecordedStep.files(dir);
    if (files.isEmpty()) {
      throw new UserException(
          dir + ": has no recorded proposals; make the run with --record-proposals 10");
    }
    out = Replay.OUT.find(asked).orElse(dir.resolve("replay"));
    Chart.checkPlace(Replay.OUT.name(), out, CommandInputs.ofRun(run.with(asked)).addModel(dir));
    if (run.text(Flags.WEIGHTS.name()).orElse("").equals("examples")) {
      System.err.println("warn: the run's weights are not recorded; all rows count the same");
    }
    List<String> rules =
        Replay.AGGREGATOR.get(asked).isEmpty()
            ? List.of(run.plugin(Flags.AGGREGATOR.name()).orElseThrow().toString())
            : Replay.AGGREGATOR.get(asked);
    for (String rule : rules) {
      OptionValues options =
          run.with(asked)
              .without(Set.of("out", "aggregator-args"))
              .with(Flags.AGGREGATOR.name(), rule);
      Defence defence = Defences.of(registry, RunConfig.of(options), dimension -> current.spans());
      String name =
          String.join(
              " + ", Iterables.concat(options.all(Flags.PRE_AGGREGATORS.name()), List.of(rule)));
      defences.put(name, defence);
      if (defence.pipeline() instanceof Pipeline all && !all.keepsRowsApart(defence.cohort().n())) {
        System.err.printf("note: %s merges rows, so no worker counts as excluded%n", name);
      }
      if (files.size() < files.lastKey()) {
        // A gap in the record falsifies undeclared state, as a resume does.
        PluginChecks.of(registry).ifPresent(PluginChecks::markResumed);
      }
      if (files.size() < files.lastKey() && !new KnownDefence(defence.pipeline()).mayBeRun()) {
        System.err.printf(
            "warn: %s has a memory, and sees only the recorded steps; use --record-proposals 1%n",
            name);
      }
    }
  }

  /** Returns the exit status. */
  int run(StopSignal stop) throws IOException {
    for (Map.Entry<Long, Path> file : files.entrySet()) {
      if (stop.isAsked()) {
        break;
      }
      current = RecordedStep.read(file.getValue());
      if (!current.honest().isEmpty()) {
        defences.forEach((name, defence) -> replay(name, defence, file.getKey()));
      }
    }
    System.out.printf(
        "%d recorded steps: the middle value, and the worst in brackets%n%s",
        lines.stream().mapToLong(Line::step).distinct().count(),
        summary().in(TextTable.Format.TEXT));
    List<List<String>> rows = new ArrayList<>();
    for (Line line : lines) {
      Stream<String> values = Arrays.stream(line.measures().values()).mapToObj(TextTable::number);
      rows.add(join(List.of(line.rule(), "" + line.step(), line.excluded()), values));
    }
    try {
      new Chart(
              "",
              this::figure,
              new TextTable(
                  join(List.of("rule", "step", "excluded"), Measures.NAMES.stream()), rows))
          .write(out);
      System.out.println("each step: " + out + ".csv, .png, .svg, .pdf");
    } catch (UserException e) {
      System.err.println("warn: only " + out + ".csv is written: " + e.getMessage());
    }
    return stop.isAsked() ? Program.INTERRUPTED : 0;
  }

  private void replay(String name, Defence defence, long step) {
    Proposals proposals = current.proposals();
    proposals.clearExcluded();
    float[] aggregate = new float[proposals.dimension()];
    try {
      RuleCalls.aggregate(defence.pipeline(), proposals, aggregate);
      lines.add(
          new Line(
              name,
              step,
              Measures.of(current, aggregate, defence.cohort().f()),
              Ints.join(" ", proposals.excludedWorkers())));
    } catch (NotEnoughProposalsException e) {
      if (skipping.add(name)) {
        System.err.printf(
            "warn: %s skips step %d, and any others like it: %s%n", name, step, e.getMessage());
      }
    }
  }

  private static List<String> join(List<String> first, Stream<String> rest) {
    return Stream.concat(first.stream(), rest).toList();
  }

  private Stream<Line> of(String rule) {
    return lines.stream().filter(line -> line.rule().equals(rule));
  }

  private TextTable summary() {
    List<List<String>> rows = new ArrayList<>();
    for (String name : Measures.NAMES) {
      int measure = rows.size();
      rows.add(join(List.of(name), defences.keySet().stream().map(rule -> summary(rule, measure))));
    }
    return new TextTable(join(List.of(""), defences.keySet().stream()), rows);
  }

  private String summary(String rule, int measure) {
    double[] values =
        of(rule)
            .mapToDouble(line -> line.measures().values()[measure])
            .filter(value -> !Double.isNaN(value))
            .toArray();
    return values.length == 0
        ? ""
        : "%s (%s)"
            .formatted(
                TextTable.number(Quantiles.median().compute(values)),
                TextTable.number(
                    Measures.NAMES.get(measure).equals("recall")
                        ? Doubles.min(values)
                        : Doubles.max(values)));
  }

  private Figure figure() {
    return Figure.of(
        "Aggregates against the honest mean",
        ImmutableList.of(
            ImmutableList.of(panel("Distance", Measures::distance), panel("κ", Measures::kappa)),
            ImmutableList.of(
                panel("Angle (degrees)", Measures::angle),
                panel("Byzantine rows excluded (%)", measures -> 100 * measures.recall()))),
        "Infinite values are not drawn.");
  }

  private Panel panel(String label, ToDoubleFunction<Measures> measure) {
    YIntervalSeriesCollection curves = new YIntervalSeriesCollection();
    for (String rule : defences.keySet()) {
      Means means = new Means();
      of(rule)
          .filter(line -> Double.isFinite(measure.applyAsDouble(line.measures())))
          .forEach(line -> means.add((double) line.step(), measure.applyAsDouble(line.measures())));
      curves.addSeries(means.curve(rule, Double.POSITIVE_INFINITY));
    }
    Range steps = Axes.upTo(files.lastKey());
    return new Panel(
        "",
        Axes.counts("Step", steps),
        Axes.loss(label, List.of(curves), steps, Double.POSITIVE_INFINITY, false),
        curves);
  }
}
