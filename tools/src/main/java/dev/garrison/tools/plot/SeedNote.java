package dev.garrison.tools.plot;

import com.google.common.base.Joiner;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The notes below a figure on the seeds of its curves. */
final class SeedNote {
  private static final String BANDS = "bands: their least and greatest value";

  private final PlotRequest.Grid request;
  private final List<CurveRuns> cells;

  /**
   * @param cells the runs of all curves
   */
  SeedNote(PlotRequest.Grid request, List<CurveRuns> cells) {
    this.request = request;
    this.cells = cells.stream().filter(cell -> !cell.folders().isEmpty()).toList();
  }

  /**
   * The notes, one per line; empty if every curve is a single completed run, all with the same
   * seed.
   */
  String text() {
    List<String> lines = new ArrayList<>();
    Map<Set<Long>, List<CurveRuns>> bySeeds =
        cells.stream()
            .collect(
                Collectors.groupingBy(
                    cell -> cell.folders().keySet(), LinkedHashMap::new, Collectors.toList()));
    boolean means = bySeeds.keySet().stream().anyMatch(seeds -> seeds.size() > 1);
    if (bySeeds.size() == 1 && means) {
      lines.add("Lines: mean of the %s; %s".formatted(seeds(cells.get(0)), BANDS));
    } else if (bySeeds.size() > 1) {
      if (means) {
        lines.add("Lines: mean of a curve's seeds; " + BANDS);
      }
      bySeeds.values().forEach(curves -> lines.add(seeds(curves.get(0)) + ": " + names(curves)));
    }
    for (CurveRuns cell : cells) {
      cell.unfinished()
          .forEach((seed, extent) ->
              lines.add("Not finished: %s, seed %d, %s".formatted(name(cell), seed, extent)));
    }
    return String.join("\n", lines);
  }

  private static String seeds(CurveRuns cell) {
    Set<Long> seeds = cell.folders().keySet();
    return (seeds.size() > 1 ? "seeds " : "seed ") + Joiner.on(", ").join(seeds);
  }

  private String names(List<CurveRuns> curves) {
    return curves.stream().map(this::name).collect(Collectors.joining(", "));
  }

  private String name(CurveRuns cell) {
    if (!request.comparison()) {
      return cell.optimizer().label();
    }
    return cell.optimizer().label()
        + (request.blind().size() > 1
            ? " with " + cell.blind() + " blind"
            : " with " + cell.byzantine() + " Byzantine");
  }
}
