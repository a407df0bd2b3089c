package dev.garrison.aggregators;

import com.google.common.primitives.ImmutableIntArray;
import com.google.common.primitives.Ints;
import java.util.Collection;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Numbers of workers, nodes or batches, in an order. Immutable. */
public final class Indices {
  private final ImmutableIntArray values;

  private Indices(ImmutableIntArray values) {
    this.values = values;
  }

  /** These numbers. */
  public static Indices of(int... values) {
    return new Indices(ImmutableIntArray.copyOf(values));
  }

  /** The numbers of a stream. */
  public static Indices copyOf(IntStream values) {
    return of(values.toArray());
  }

  /** The numbers of a collection. */
  public static Indices copyOf(Collection<Integer> values) {
    return of(Ints.toArray(values));
  }

  /** How many there are. */
  public int length() {
    return values.length();
  }

  /** The one at a place, from 0. */
  public int get(int place) {
    return values.get(place);
  }

  /** Whether a number is among them. */
  public boolean contains(int value) {
    return values.contains(value);
  }

  /** Passes each one on. */
  public void forEach(IntConsumer action) {
    values.forEach(action);
  }

  /** All of them. */
  public IntStream stream() {
    return values.stream();
  }

  /** A new array. */
  public int[] toArray() {
    return values.toArray();
  }

  /** A view that cannot be changed. */
  public List<Integer> asList() {
    return values.asList();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Indices indices && values.equals(indices.values);
  }

  @Override
  public int hashCode() {
    return values.hashCode();
  }

  @Override
  public String toString() {
    return values.toString();
  }
}
