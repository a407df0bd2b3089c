package dev.garrison.data.tables.inference;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import dev.garrison.experiments.schema.TableLimits;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds the few sources whose many different words make a column of categories look like an
 * identifier. It keeps hashes of a bounded number of words. Not thread-safe.
 */
final class WordFlood {
  private static final int MAX_WORDS = SourceScaling.MAX_VOTERS * TableLimits.CATEGORIES;

  /** The source of each word that no other source has. */
  private final Map<Integer, String> owners = new HashMap<>();

  private final Set<Integer> shared = new HashSet<>();
  private final Multiset<String> ownWords = HashMultiset.create();
  private final Multiset<String> cells = HashMultiset.create();

  void add(String source, String word) {
    if (isFull()) {
      return;
    }
    cells.add(source);
    int hash = word.hashCode();
    String owner = owners.get(hash);
    if (owner != null && !owner.equals(source)) {
      ownWords.remove(owners.remove(hash));
      shared.add(hash);
    } else if (owner == null
        && !shared.contains(hash)
        && ownWords.count(source) <= TableLimits.CATEGORIES) {
      owners.put(hash, source);
      ownWords.add(source);
    }
  }

  private boolean isFull() {
    return owners.size() + shared.size() > MAX_WORDS;
  }

  /** Returns the flooding sources, if they are a minority and the others share categories. */
  Set<String> sources() {
    Set<String> flooding = Set.copyOf(Sets.filter(cells.elementSet(), this::floods));
    int otherCells = cells.size() - flooding.stream().mapToInt(cells::count).sum();
    int words = categories().size();
    boolean recurring = 2 * shared.size() > words && otherCells >= 2 * words;
    boolean minority = 2 * flooding.size() < cells.elementSet().size();
    return !isFull() && minority && recurring && words <= TableLimits.CATEGORIES
        ? flooding
        : Set.of();
  }

  private boolean floods(String source) {
    int words = ownWords.count(source);
    return words + shared.size() > TableLimits.CATEGORIES
        || ColumnAdvice.identifies(words, cells.count(source));
  }

  /** Returns the hashes of all words but those that only a flooding source has. */
  Set<Integer> categories() {
    return Set.copyOf(
        Sets.union(shared, Maps.filterValues(owners, source -> !floods(source)).keySet()));
  }
}
