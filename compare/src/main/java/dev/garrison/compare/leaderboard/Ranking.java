package dev.garrison.compare.leaderboard;

import static java.util.stream.Collectors.partitioningBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The order of the rows, in which each has a range of ranks. Immutable. */
final class Ranking {
  private final List<String> settings;
  private final List<Standing> ranked;
  private final List<Standing> unranked;
  private final PairedTest test;

  /** The best and the worst rank that the seeds leave open, counted from 1. */
  record Ranks(int best, int worst) {
    String text() {
      return best == worst ? Integer.toString(best) : best + "–" + worst;
    }
  }

  /** Ranks the rows that have all these settings. */
  Ranking(List<String> settings, List<Standing> rows) {
    Map<Boolean, List<Standing>> isComplete =
        rows.stream()
            .sorted(Standing.BEST_FIRST)
            .collect(partitioningBy(row -> row.settings().containsAll(settings)));
    this.settings = List.copyOf(settings);
    ranked = List.copyOf(isComplete.get(true));
    unranked = List.copyOf(isComplete.get(false));
    test = new PairedTest(ranked.stream().map(Standing::bySeed).toList());
  }

  /** Ranks the rows of some results, in the settings that any of them has. */
  static Ranking of(Results results) {
    List<Measurement> all = results.measurements();
    List<String> settings = all.stream().map(Measurement::setting).distinct().toList();
    return new Ranking(settings, Standing.rank(all));
  }

  /** Returns the ranking with one more row. */
  Ranking with(Standing row) {
    List<Standing> rows = rows();
    rows.add(row);
    return new Ranking(settings, rows);
  }

  List<String> settings() {
    return settings;
  }

  /** Returns the rows that have a rank, the best first. */
  List<Standing> ranked() {
    return ranked;
  }

  /** Returns those rows, and then the ones that refuse a setting. */
  List<Standing> rows() {
    List<Standing> rows = new ArrayList<>(ranked);
    rows.addAll(unranked);
    return rows;
  }

  /** Returns the other ranked rows that do not clearly differ from a ranked one. */
  List<Standing> ties(Standing row) {
    return ranked.stream().filter(other -> !other.equals(row) && !differ(row, other)).toList();
  }

  /** Returns the ranks between the clearly better rows and the clearly worse ones. */
  Ranks ranks(Standing row) {
    List<Standing> different = ranked.stream().filter(other -> differ(row, other)).toList();
    int better = (int) different.stream().filter(other -> other.worst() > row.worst()).count();
    int worse = different.size() - better;
    return new Ranks(1 + better, ranked.size() - worse);
  }

  private boolean differ(Standing first, Standing second) {
    return test.differ(first.bySeed(), second.bySeed());
  }
}
