package dev.garrison.data.splits;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Holds out whole groups of examples, with about the same share of each class. The classes choose
 * in turn, beginning with the one that is in the fewest groups. Training keeps every class. Not
 * thread-safe.
 */
final class StratifiedGroups {
  /** The indices of a group's examples, and their classes. */
  private static final class Group {
    final int[] examples;
    final Multiset<Integer> classes = TreeMultiset.create();

    Group(int[] examples, int[] allClasses) {
      this.examples = examples;
      IntStream.of(examples).forEach(index -> classes.add(allClasses[index]));
    }
  }

  private final ListMultimap<Integer, Group> groupsWith = ArrayListMultimap.create();
  private final Multiset<Integer> sizes = TreeMultiset.create();
  private final Multiset<Integer> heldSizes = TreeMultiset.create();
  private final Comparator<Integer> byRarity =
      Comparator.<Integer>comparingInt(label -> groupsWith.get(label).size())
          .thenComparingInt(label -> label);
  private final BitSet held = new BitSet();

  private StratifiedGroups(List<int[]> groups, int[] classes) {
    for (int[] examples : groups) {
      Group group = new Group(examples, classes);
      sizes.addAll(group.classes);
      group.classes.elementSet().forEach(label -> groupsWith.put(label, group));
    }
  }

  /**
   * Returns the indices of the held examples.
   *
   * @param groups the indices of each group's examples, in a random order of the groups
   * @param classes each example's class
   */
  static BitSet draw(List<int[]> groups, int[] classes, double share) {
    StratifiedGroups division = new StratifiedGroups(groups, classes);
    List<Integer> labels = new ArrayList<>(division.sizes.elementSet());
    labels.sort(division.byRarity);
    labels.forEach(label -> division.holdShare(label, share));
    return division.held;
  }

  private void holdShare(int label, double share) {
    double wanted = share * sizes.count(label);
    for (Group group : groupsWith.get(label)) {
      boolean comesCloser = heldSizes.count(label) + group.classes.count(label) / 2.0 <= wanted;
      // A rarer class has its share already
      if (comesCloser
          && Collections.min(group.classes.elementSet(), byRarity) == label
          && canSpare(group)) {
        hold(group);
      }
    }
    if (!heldSizes.contains(label)) {
      groupsWith.get(label).stream()
          .filter(this::canSpare)
          .min(Comparator.comparingInt(group -> group.examples.length))
          .ifPresent(this::hold);
    }
  }

  private boolean canSpare(Group group) {
    return !held.get(group.examples[0])
        && group.classes.elementSet().stream()
            .allMatch(
                label -> heldSizes.count(label) + group.classes.count(label) < sizes.count(label));
  }

  private void hold(Group group) {
    heldSizes.addAll(group.classes);
    IntStream.of(group.examples).forEach(held::set);
  }
}
