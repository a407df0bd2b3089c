package dev.garrison.cluster.codec;

import dev.garrison.aggregators.SignRow;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.marks.Internal;
import java.util.Arrays;

/**
 * A proposal as a rule receives it: the worker's vector after its codec. One thread at a time
 * writes.
 */
public sealed interface Payload {
  /** Its length d. */
  int dimension();

  /** The values as floats: the payload's own array if it has one, otherwise a new one. */
  float[] toFloats();

  /** Returns the values where they lie; signs are unpacked into a new array. */
  @Internal
  default Row handle() {
    return this instanceof Resident(Row row) ? row : Row.of(toFloats());
  }

  /**
   * Copies coordinates from another payload of the same kind and length.
   *
   * @param from first coordinate, a multiple of the codec's granule
   * @param to after the last coordinate; also a multiple, or d
   */
  void copy(Payload other, int from, int to);

  /**
   * Marks coordinates that did not arrive: as NaN, or as a sign that does not vote.
   *
   * @param from first coordinate, a multiple of the codec's granule
   * @param to after the last coordinate; also a multiple, or d
   */
  void lose(int from, int to);

  /** Like {@link #lose}, but sets floats to 0; a sign does not vote. */
  void zero(int from, int to);

  /**
   * A vector.
   *
   * @param values length d
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Floats(float[] values) implements Payload {
    @Override
    public int dimension() {
      return values.length;
    }

    @Override
    public float[] toFloats() {
      return values;
    }

    @Override
    public void copy(Payload other, int from, int to) {
      System.arraycopy(((Floats) other).values, from, values, from, to - from);
    }

    @Override
    public void lose(int from, int to) {
      Arrays.fill(values, from, to, Float.NaN);
    }

    @Override
    public void zero(int from, int to) {
      Arrays.fill(values, from, to, 0);
    }
  }

  /**
   * A vector in a device's memory. It is never sent, so it comes and goes as a whole.
   *
   * @param row of length d
   */
  @Internal
  record Resident(Row row) implements Payload {
    @Override
    public int dimension() {
      return row.dimension();
    }

    /** Returns a copy, which nobody may write to. */
    @Override
    public float[] toFloats() {
      return row.values();
    }

    @Override
    public void copy(Payload other, int from, int to) {
      throw new IllegalStateException("a device's row is not copied in pieces");
    }

    @Override
    public void lose(int from, int to) {
      throw new IllegalStateException("a device's row is not lost in pieces");
    }

    @Override
    public void zero(int from, int to) {
      lose(from, to);
    }
  }

  /**
   * A vector's signs.
   *
   * @param row of length d
   */
  record Signs(SignRow row) implements Payload {
    @Override
    public int dimension() {
      return row.dimension();
    }

    @Override
    public float[] toFloats() {
      float[] values = new float[row.dimension()];
      row.unpack(values);
      return values;
    }

    @Override
    public void copy(Payload other, int from, int to) {
      SignRow source = ((Signs) other).row;
      int word = from / Long.SIZE;
      int words = SignRow.words(to) - word;
      System.arraycopy(source.negatives(), word, row.negatives(), word, words);
      System.arraycopy(source.silent(), word, row.silent(), word, words);
    }

    @Override
    public void lose(int from, int to) {
      int begin = from / Long.SIZE;
      int end = SignRow.words(to);
      Arrays.fill(row.negatives(), begin, end, 0);
      Arrays.fill(row.silent(), begin, end, -1);
      if (to % Long.SIZE != 0) {
        row.silent()[end - 1] = (1L << to) - 1;
      }
    }

    @Override
    public void zero(int from, int to) {
      lose(from, to);
    }
  }
}
