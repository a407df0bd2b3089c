package dev.garrison.runner.pages;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** Moves a scatter plot's marks sideways, so that none hides another. Not thread-safe. */
final class MarkPlaces {
  /** The least distance between two marks' centres, in pixels along one of the axes. */
  private static final int SPACING = 10;

  private final int maxShift;
  private final Map<Integer, BitSet> coveredByRow = new HashMap<>();

  MarkPlaces(int maxShift) {
    this.maxShift = maxShift;
  }

  /** Takes the free place nearest to x, or x itself if none is within the greatest shift. */
  int take(int x, int y) {
    BitSet covered = row(y);
    int left = covered.previousClearBit(x);
    int right = covered.nextClearBit(x);
    int nearest = left >= 0 && x - left < right - x ? left : right;
    int place = Math.abs(nearest - x) <= maxShift ? nearest : x;
    for (int near = y - SPACING + 1; near < y + SPACING; near++) {
      row(near).set(Math.max(0, place - SPACING + 1), place + SPACING);
    }
    return place;
  }

  private BitSet row(int y) {
    return coveredByRow.computeIfAbsent(y, unused -> new BitSet());
  }
}
