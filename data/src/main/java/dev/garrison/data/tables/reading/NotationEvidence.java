package dev.garrison.data.tables.reading;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Counts what each source's cells in one column show about their notation. Not thread-safe. */
public final class NotationEvidence {
  /** The cells that only one convention can read, and the line of the first of each. */
  private static final class Proofs {
    int first;
    int second;
    long lineOfFirst;
    long lineOfSecond;

    /** The ambiguous cells, and the sum of the geometric means of their two readings. */
    int ambiguous;

    double midpoints;
  }

  /** By the source's number. */
  private final Map<Integer, Proofs> proofs = new HashMap<>();

  private final BitSet bareIntegers = new BitSet();
  private final Map<String, BitSet> sourcesByUnit = new LinkedHashMap<>();

  public void add(int source, long line, Readings cell) {
    Convention proof = Convention.of(cell);
    if (proof == Convention.FIRST && proofsOf(source).first++ == 0) {
      proofsOf(source).lineOfFirst = line;
    } else if (proof == Convention.SECOND && proofsOf(source).second++ == 0) {
      proofsOf(source).lineOfSecond = line;
    }
    if (cell.isAmbiguous()) {
      proofsOf(source).ambiguous++;
      proofsOf(source).midpoints += Math.sqrt(Math.abs(cell.first() * cell.second()));
    }
    if (cell.first() == cell.second() && cell.first() != 0) {
      bareIntegers.set(source);
    }
    if (cell.isValid() && !cell.unit().isEmpty()) {
      sourcesByUnit.computeIfAbsent(cell.unit(), unit -> new BitSet()).set(source);
    }
  }

  private Proofs proofsOf(int source) {
    return proofs.computeIfAbsent(source, _ -> new Proofs());
  }

  /** Returns the convention that more of a source's cells prove; {@code MIXED} for a tie. */
  public Convention prevailing(int source) {
    return Convention.ofCounts(proofsOf(source).first, proofsOf(source).second);
  }

  /** Returns the first line in which a source proves a convention, or 0 if it never does. */
  long lineOf(int source, Convention convention) {

    Proofs own = proofs.get(source);
    return convention == Convention.FIRST ? own.lineOfFirst : own.lineOfSecond;
  }

  /** Returns whether a source has cells like 987, beside which 1,234 is probably whole too. */
  boolean hasBareIntegers(int source) {
    return bareIntegers.get(source);
  }

  /** Returns the size that lies midway, by ratio, between the readings of a source's numbers. */
  double midpoint(int source) {
    return proofsOf(source).midpoints / proofsOf(source).ambiguous;
  }

  int sourcesWithBareIntegers() {
    return bareIntegers.cardinality();
  }

  /** Returns the unit that the most sources use, or an empty string if no cell has one. */
  String usualUnit() {
    return sourcesByUnit.keySet().stream()
        .max(Comparator.comparingInt(unit -> sourcesByUnit.get(unit).cardinality()))
        .orElse("");
  }
}
