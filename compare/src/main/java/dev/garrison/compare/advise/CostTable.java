package dev.garrison.compare.advise;

import dev.garrison.compare.assessment.Assessments;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.results.console.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What each defence costs the worst class and the worst site, beside the plain average. */
final class CostTable {
  private CostTable() {}

  /** The table and its legend. */
  static String text(List<Standing> ranking, Optional<Standing> average) {
    Criterion metric = ranking.get(0).metric();
    List<Standing> all =
        Stream.concat(
                average.stream(),
                ranking.stream().filter(one -> !one.defence().equals(Candidate.AVERAGE)))
            .toList();
    List<String> columns = new ArrayList<>(List.of("what it costs", "clean", "attacked"));
    List<Function<Standing, String>> cells = new ArrayList<>();
    cells.add(
        one -> one.defence().equals(Candidate.AVERAGE) ? "  plain average" : "  " + one.defence());
    cells.add(one -> Advice.score(metric, one.value(Heat.NONE)));
    cells.add(one -> Advice.score(metric, one.worst()));
    String legend =
        "attacked: the worst value under any attack. The plain average meets only the first round's attacks.";
    Assessments clean = ranking.get(0).models(Heat.NONE);
    if (!Double.isNaN(clean.worstClass().value())) {
      columns.addAll(List.of("worst class", "attacked"));
      cells.addAll(pair(Assessments::worstClass, Assessments.RECALL));
      legend += "\nworst class: its recall without attack.";
    }
    if (!clean.sites().isEmpty()) {
      Criterion local = metric.atSite();
      columns.addAll(List.of("worst site", "attacked"));
      cells.addAll(pair(models -> models.worstSite(local), local));
      legend +=
          "\nworst site: its %s without attack, on its test examples, which have no say in the ranking."
              .formatted(local);
      String constants =
          clean.sites().stream()
              .map(site ->
                  new Assessments.Part(site, clean.at(site).constant(local))
                      .text(value -> Advice.score(local, value)))
              .filter(text -> !text.isEmpty())
              .collect(Collectors.joining(", "));
      legend +=
          constants.isEmpty() ? "" : "\nEach site's best constant answer scores " + constants + ".";
    }
    return Table.text(
            columns,
            all.stream().map(one -> cells.stream().map(cell -> cell.apply(one)).toList()).toList(),
            column -> column == 1 || column == 2)
        + "\n"
        + legend;
  }

  private static List<Function<Standing, String>> pair(
      Function<Assessments, Assessments.Part> part, Criterion by) {
    DoubleFunction<String> format = value -> Advice.score(by, value);
    return List.of(
        one -> part.apply(one.models(Heat.NONE)).text(format),
        one -> one.attacked(part, by).text(format));
  }
}
