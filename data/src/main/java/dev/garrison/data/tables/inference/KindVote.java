package dev.garrison.data.tables.inference;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import dev.garrison.core.text.Escape;
import dev.garrison.data.tables.reading.ColumnNames;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.RowSample;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.data.votes.Vote;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Finds the shards that would change a column's kind, flood its values, or change the task. */
public final class KindVote {
  /** The words of one column that are kept for all shards together, which bounds the memory. */
  private static final int MOST_WORDS = 500_000;

  /** If no label is rarer, a shard's labels are classes rather than the tail of a count. */
  private static final int ROWS_PER_CLASS = 5;

  private record Ballot(Path file, Kind kind, boolean regression, ColumnSummary words) {}

  private final TableRequest request;
  private final Vote vote;
  private final int f;
  private final int label;
  private final Map<Integer, Kind> declared = new HashMap<>();
  private final Map<Integer, List<Ballot>> columns = new TreeMap<>();
  private final Multiset<Integer> keptWords = HashMultiset.create();
  private final Set<Path> outvoted = new HashSet<>();

  public KindVote(ColumnNames names, TableRequest request, Vote vote, int f) {
    this.request = request;
    this.vote = vote;
    this.f = f;
    int last = names.size() - 1;
    label = names.resolve("label", request.label(), last);
    for (Kind kind : request.kinds().keySet()) {
      request.listed(kind, names).forEach(k -> declared.put(k, kind));
    }
    request
        .classes()
        .ifPresent(classes -> declared.put(label, classes ? Kind.CATEGORY : Kind.NUMBER));
    IntStream.rangeClosed(0, last)
        .filter(k -> f > 0 && declared.get(k) != Kind.DROP && declared.get(k) != Kind.TEXT)
        .forEach(k -> columns.put(k, new ArrayList<>()));
  }

  /** Counts a shard's cells while it is added to a sample. */
  public void add(Path path, TableFile file, RowSample sample) {
    sample.checkColumns(file);
    Predicate<String> missing = request.missingNumbers();
    Map<Integer, ShardCells> cells =
        Maps.toMap(
            columns.keySet(),
            k ->
                new ShardCells(file, k, k == label, Optional.ofNullable(declared.get(k)), missing));
    sample.add(file, row -> cells.values().forEach(column -> column.add(row)));
    cells.forEach((k, column) -> {
      ColumnSummary words = column.summary();
      if (keptWords.add(k, words.categories().size()) > MOST_WORDS) {
        words = ColumnSummary.withheld(words.name());
      }
      if (column.kind() != Kind.DROP) {
        columns.get(k).add(new Ballot(path, column.kind(), column.suggestsRegression(), words));
      }
    });
  }

  /** Holds the vote, and returns the request with the task that it settles. */
  public TableRequest decide() {
    boolean classes = false;
    for (Map.Entry<Integer, List<Ballot>> column : columns.entrySet()) {
      List<Ballot> ballots = column.getValue();
      ShardColumnMerge merge =
          new ShardColumnMerge(ballots.stream().map(Ballot::words).toList(), f);
      if (column.getKey() == label) {
        classes = onLabel(ballots, merge);
      } else {
        onKind(ballots);
        onWords(ballots, merge, false);
      }
    }
    return classes ? request.asClassification() : request;
  }

  /** Whether a shard's rows may enter the sample. */
  public boolean accepts(Path file) {
    return !outvoted.contains(file) && !vote.leftOut().contains(file);
  }

  /** Numbers among words are just further words, so only the other kinds outvote a shard. */
  private void onKind(List<Ballot> ballots) {
    int needed = Math.max(f, ballots.size() - f - 1);
    Kind kind =
        ColumnMerge.elected(ballots.stream().map(Ballot::kind), needed).orElse(Kind.CATEGORY);
    for (Ballot one : ballots) {
      if (kind != Kind.CATEGORY && one.kind() != kind) {
        outvoted.add(one.file());
        String how = "does not hold " + kind.argument() + "s, as it does in the others";
        vote.disagrees(one.file(), one.words().name(), how);
      }
    }
  }

  private void onWords(List<Ballot> ballots, ShardColumnMerge merge, boolean ofLabel) {
    for (Ballot one : ballots) {
      merge
          .difference(one.words(), ofLabel)
          .ifPresent(how -> vote.disagrees(one.file(), one.words().name(), how));
      if (merge.floods(one.words())) {
        outvoted.add(one.file());
        if (ofLabel) {
          leaveOut(one);
        }
      }
    }
  }

  private void leaveOut(Ballot one) {
    vote.leaveOut(
        one.file(),
        "column %s does not hold the others' classes, but %s"
            .formatted(
                Escape.excerpt(one.words().name()), SummaryDifferences.describe(one.words())));
  }

  /** Returns whether the shards agree on a classification. */
  private boolean onLabel(List<Ballot> ballots, ShardColumnMerge merge) {
    List<Ballot> regressions = ballots.stream().filter(Ballot::regression).toList();
    if (declared.get(label) == Kind.NUMBER || 2 * regressions.size() >= ballots.size()) {
      onKind(ballots);
      return false;
    }
    // Shards of a regression that is sorted by its label have few values too, but not the same ones
    List<Ballot> mixed =
        ballots.stream().filter(one -> !one.regression() && merge.isMixed(one.words())).toList();
    boolean settled =
        regressions.size() <= f
            && 2 * mixed.size() > ballots.size()
            && (2 * mixed.stream().filter(KindVote::hasNoTail).count() > ballots.size()
                || (!regressions.isEmpty()
                    && regressions.stream().allMatch(one -> merge.floods(one.words()))));
    if (settled || regressions.isEmpty()) {
      onWords(ballots, merge, true);
      regressions.forEach(this::leaveOut);
    } else {
      regressions.forEach(one ->
          vote.disagrees(
              one.file(),
              one.words().name(),
              "suggests a regression, but most others have only a few labels; say task:classification or task:regression"));
    }
    return settled;
  }

  private static boolean hasNoTail(Ballot one) {
    Collection<Integer> counts = one.words().categories().values();
    return ShardColumnMerge.recurs(one.words())
        && (counts.size() == 2 || Collections.min(counts) >= ROWS_PER_CLASS);
  }
}
