package dev.garrison.tools.plot;

import com.google.common.base.Joiner;
import dev.garrison.compare.redteam.Comparison;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.results.figures.Figure;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.tools.signsgd.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * {@code bin/plot}. Exit status 0, 1 if the machine failed, 2 for a user error, including a missing
 * run.
 */
public final class Plot extends ConsoleProgram {
  private Plot() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line, see {@code --help}
   */
  public static void main(String[] words) {
    exit(() -> run(words));
  }

  /** Runs the whole program without ending the process; returns the exit status. */
  static int run(String... words) {
    return PlotOptions.SYNTAX.run(
        words,
        given -> {
          PlotRequest request = PlotRequest.of(given);
          switch (request) {
            case PlotRequest.Grid grid -> {
              GridFigure figure = new GridFigure(grid);
              write(out(grid), grid.view(), figure::draw);
              figure.missing().forEach(line -> System.err.println("missing: " + line));
            }
            case PlotRequest.Runs runs ->
                write(
                    runs.out().orElse(Path.of("runs", "plot")),
                    runs.view(),
                    new RunsFigure(runs)::draw);
            case PlotRequest.RedTeams redTeams -> {
              PlotRequest.Runs reports = redTeams.reports();
              write(
                  reports.out().orElse(Path.of("runs", "redteams")),
                  reports.view(),
                  () ->
                      redTeams.byParent()
                          ? Comparison.drawByParent(
                              reports.folders(), names(reports), reports.title())
                          : Comparison.draw(reports.folders(), names(reports), reports.title()));
            }
          }
          return 0;
        });
  }

  private static Path out(PlotRequest.Grid grid) {
    String optimizers =
        grid.optimizers().stream().map(Method::label).collect(Collectors.joining("_"));
    String metrics = grid.metrics().stream().map(Metric::label).collect(Collectors.joining("_"));
    String name =
        "%s-%s-n%d-%s-%s-%s-blind%s-byz%s"
                .formatted(
                    grid.data().label(),
                    grid.net().replaceAll("[^A-Za-z0-9.]+", "_"),
                    grid.nprocs(),
                    optimizers,
                    metrics,
                    grid.comparison() ? "comparison" : "plot",
                    Joiner.on('_').join(grid.blind()),
                    Joiner.on('_').join(grid.byzantine()))
            + grid.filters().label()
            + (grid.unfinished() ? "-unfinished" : "");
    return grid.out().orElse(grid.results().resolve("plots").resolve(name));
  }

  private static void write(Path out, View view, Supplier<Figure> figure) {
    UncheckedIo.run(() -> view.write(out, figure).forEach(System.out::println));
  }

  private static List<String> names(PlotRequest.Runs reports) {
    return reports.labels().isEmpty()
        ? reports.folders().stream()
            .map(folder -> String.valueOf(folder.toAbsolutePath().normalize().getFileName()))
            .toList()
        : reports.labels();
  }
}
