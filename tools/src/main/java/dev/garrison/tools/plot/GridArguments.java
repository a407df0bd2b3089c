package dev.garrison.tools.plot;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.tools.signsgd.DataName;
import dev.garrison.tools.signsgd.Method;
import dev.garrison.tools.signsgd.StudyArguments;
import java.util.List;
import java.util.function.Function;

/** Reads the command line of {@code bin/plot} for runs of {@code bin/signsgd}. */
final class GridArguments {
  private static final ImmutableList<String> NAMES =
      ImmutableList.of("NPROCS", "DATASET", "OPTIMIZERS", "METRICS", "plot|comparison");

  private static final String USAGE =
      "as in bin/plot 10 logreg distsgd,signum acc,loss -net logregnet plot; see --help";

  private GridArguments() {}

  static PlotRequest.Grid read(Arguments arguments) {
    ImmutableList<String> operands = arguments.operands();
    if (operands.size() > NAMES.size()) {
      throw new UserException(
          "\"%s\": expected an option or nothing after %s; see --help"
              .formatted(operands.get(NAMES.size()), operands.get(NAMES.size() - 1)));
    }
    int nprocs = StudyArguments.nprocs(operand(arguments, 0));
    DataName data = DataName.parse(operand(arguments, 1));
    ImmutableList<Method> optimizers =
        distinct("OPTIMIZERS", operand(arguments, 2), name -> Method.parse("OPTIMIZERS", name));
    ImmutableList<Metric> metrics = distinct("METRICS", operand(arguments, 3), Metric::parse);
    if (metrics.contains(Metric.ACC) && !data.hasAccuracy()) {
      throw new UserException(
          "METRICS: " + data.label() + " is a regression without accuracy; give loss");
    }
    String mode = operand(arguments, 4);
    if (!mode.equals("plot") && !mode.equals("comparison")) {
      throw new UserException("expected plot or comparison, got \"" + mode + "\"; see --help");
    }
    boolean comparison = mode.equals("comparison");
    if (PlotOptions.LABELS.isGiven(arguments)) {
      System.err.println(
          "warn: --labels: ignored: it is for runs; here curves are named after their settings");
    }
    PlotOptions.METRICS.refuseIfGiven(arguments, "for runs; here METRICS is the fourth word");
    if (comparison) {
      PlotOptions.BLIND_INV.refuseIfGiven(arguments, "for plot; comparison has --blind-inv-list");
      PlotOptions.BYZANTINE.refuseIfGiven(arguments, "for plot; comparison has --byzantine-list");
    } else {
      PlotOptions.BLIND_INV_LIST.refuseIfGiven(arguments, "for comparison; plot has --blind-inv");
      PlotOptions.BYZANTINE_LIST.refuseIfGiven(arguments, "for comparison; plot has --byzantine");
    }
    ImmutableList<Integer> blind =
        counts(arguments, comparison ? PlotOptions.BLIND_INV_LIST : PlotOptions.BLIND_INV, nprocs);
    ImmutableList<Integer> byzantine =
        counts(arguments, comparison ? PlotOptions.BYZANTINE_LIST : PlotOptions.BYZANTINE, nprocs);
    if (comparison) {
      checkOneVaries(blind, byzantine);
    }
    return new PlotRequest.Grid(
        nprocs,
        data,
        StudyArguments.net(arguments, data),
        optimizers,
        metrics,
        PlotOptions.TITLE.isGiven(arguments)
            && StudyArguments.bool(arguments, PlotOptions.TITLE.name()),
        comparison,
        blind,
        byzantine,
        RunFilter.read(arguments),
        PlotOptions.ALLOW_MISSING.isGiven(arguments),
        PlotOptions.UNFINISHED.isGiven(arguments),
        StudyArguments.RESULTS.get(arguments),
        View.read(arguments),
        PlotRequest.out(arguments, List.of(StudyArguments.RESULTS.get(arguments))));
  }

  private static String operand(Arguments arguments, int index) {
    return arguments.operand(index, NAMES.get(index), USAGE);
  }

  private static <T> ImmutableList<T> distinct(
      String name, String text, Function<String, T> parse) {
    ImmutableList<T> all =
        PlotRequest.list(text).stream().map(parse).collect(ImmutableList.toImmutableList());
    if (all.stream().distinct().count() < all.size()) {
      throw new UserException("%s: something is in it twice, got \"%s\"".formatted(name, text));
    }
    return all;
  }

  private static ImmutableList<Integer> counts(
      Arguments arguments, Option<String> option, int nprocs) {
    return distinct(
        option.toString(),
        option.get(arguments),
        text -> {
          int count = arguments.checkInteger(option.name(), text, 0);
          if (count >= nprocs) {
            throw option.refusal("expected fewer than NPROCS %d, got %d".formatted(nprocs, count));
          }
          return count;
        });
  }

  private static void checkOneVaries(List<Integer> blind, List<Integer> byzantine) {
    if (blind.size() > 1 && byzantine.size() > 1) {
      throw new UserException(
          "--blind-inv-list, --byzantine-list: one of the two may have several numbers, got %s and %s"
              .formatted(Joiner.on(',').join(blind), Joiner.on(',').join(byzantine)));
    }
    if (blind.size() == 1 && byzantine.size() == 1) {
      throw new UserException(
          "comparison: give --blind-inv-list or --byzantine-list several numbers, like 0,1,2");
    }
  }
}
