package dev.garrison.tools.predict;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Multiset;
import com.google.common.primitives.Doubles;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.tables.reading.ClassNames;
import dev.garrison.results.votes.Plurality;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The classes of a vote. The meaning of a name, and its rank in a tie, depend only on that name and
 * on the user's list. So no model can turn another's answer into a different class. Immutable.
 *
 * @param names in the order that decides ties; empty for a regression
 * @param inferred whether they come from the models' own lists
 */
record VoteClasses(List<String> names, boolean inferred) {
  private static final Logger LOG = LogManager.getLogger();
  private static final int MAX_PRINTED_NAMES = 20;

  /** Sorts numbers by value, and then words. */
  private static final Comparator<String> KEY_ORDER =
      Comparator.<String, Double>comparing(
              Doubles::tryParse, Comparator.nullsLast(Comparator.naturalOrder()))
          .thenComparing(Comparator.naturalOrder());

  /** Takes the user's list, in which the first spelling of a class names it. */
  static VoteClasses listed(List<String> names) {
    List<String> distinct =
        groups(names, ClassNames::key).stream().map(group -> group.get(0)).toList();
    if (distinct.size() < 2) {
      throw UserException.expected(
          "classes", "at least two different classes", String.join(" ", names));
    }
    return new VoteClasses(distinct, false);
  }

  /**
   * Takes the classes that more than f models list. Each is counted separately: among whole lists,
   * a liar would decide between honest models that have a rare class and those that lack it.
   *
   * @param lists each model's classes
   * @param models their number, including those without a list
   */
  static VoteClasses infer(List<List<String>> lists, int models, int f) {
    if (2 * lists.stream().filter(List::isEmpty).count() > models) {
      return new VoteClasses(List.of(), true);
    }
    // A spelling that only liars use must not reach the output.
    Map<String, String> spellings = new HashMap<>();
    common(lists, f).stream()
        .sorted(Comparator.comparingInt(String::length))
        .forEachOrdered(name -> spellings.putIfAbsent(ClassNames.key(name), name));
    List<Set<String>> keys = lists.stream().map(VoteClasses::keys).toList();
    List<String> names =
        common(keys, f).stream().map(key -> spellings.getOrDefault(key, key)).toList();
    if (names.size() < 2) {
      throw UserException.option(
          "classes", "missing; list all classes, since the models disagree about them");
    }
    checkSimilar(names, keys, f);
    return new VoteClasses(names, true);
  }

  /** Returns the names that occur in more than f lists, sorted. */
  private static List<String> common(List<? extends Collection<String>> lists, int f) {
    Multiset<String> counts = HashMultiset.create();
    lists.forEach(list -> list.stream().distinct().forEach(counts::add));
    return counts.elementSet().stream()
        .filter(name -> counts.count(name) > f)
        .sorted(KEY_ORDER)
        .toList();
  }

  /**
   * Refuses names like Yes and yes, which would split the honest votes. They pass with a warning if
   * more than f models tell them apart, as models of letters do.
   */
  private static void checkSimilar(List<String> names, List<Set<String>> models, int f) {
    List<List<String>> similar =
        groups(names, ClassNames::looseKey).stream().filter(group -> group.size() > 1).toList();
    for (List<String> group : similar) {
      if (models.stream().filter(own -> own.containsAll(keys(group))).count() <= f) {
        throw new UserException(
            "the models seem to spell one class in several ways: %s; give all the same spelling in the schema.json of their exports and delete any digests.json there, or list the true classes with --classes"
                .formatted(quoted(group)));
      }
    }
    if (!similar.isEmpty()) {
      LOG.warn(
          "similar names count as different classes: {}; the certificate holds only if they are",
          quoted(similar.stream().flatMap(List::stream).toList()));
    }
  }

  /** Warns of models that share no class. */
  void warnOfMismatches(List<Ballot> ballots) {
    if (!inferred) {
      return;
    }
    Set<String> counted = keys(names);
    List<Set<String>> own =
        ballots.stream().map(ballot -> keys(ballot.claims().classes())).toList();
    for (int a = 0; a < own.size(); a++) {
      for (int b = a + 1; b < own.size(); b++) {
        if (Collections.disjoint(own.get(a), own.get(b))
            && !Collections.disjoint(own.get(a), counted)
            && !Collections.disjoint(own.get(b), counted)) {
          LOG.warn(
              "{} and {} have no class in common; the certificate holds only if no class has two names",
              ballots.get(a).model(),
              ballots.get(b).model());
          return;
        }
      }
    }
  }

  /** Returns the vote, as {@link Plurality} takes it, for each of a model's own classes. */
  double[] votesFor(List<String> own) {
    ClassNames lookup = new ClassNames(names);
    return own.stream()
        .mapToDouble(name -> {
          int position = lookup.indexOf(name);
          return position >= 0 ? position : missingVote(name);
        })
        .toArray();
  }

  /** Keeps an unlisted class's rank in a tie, since a liar may decide whether it is listed. */
  private double missingVote(String name) {
    return inferred && KEY_ORDER.compare(ClassNames.key(name), ClassNames.key(names.get(0))) < 0
        ? Plurality.UNLISTED_FIRST
        : Double.NaN;
  }

  private static Set<String> keys(List<String> names) {
    return names.stream().map(ClassNames::key).collect(Collectors.toSet());
  }

  /** Groups the distinct names by a key, in the order of their first occurrence. */
  private static List<List<String>> groups(List<String> names, UnaryOperator<String> key) {
    return List.copyOf(
        Multimaps.asMap(Multimaps.index(names.stream().distinct().toList(), key::apply)).values());
  }

  /** Formats untrusted names for a message. */
  static String quoted(List<String> names) {
    return Phrases.firstFew(names, MAX_PRINTED_NAMES, name -> '"' + Escape.excerpt(name) + '"');
  }
}
