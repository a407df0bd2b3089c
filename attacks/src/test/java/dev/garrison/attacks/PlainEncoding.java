package dev.garrison.attacks;

import dev.garrison.core.DataShape;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/** Classes and columns by number. White is 10 in the first channel and 11 in the second. */
record PlainEncoding(DataShape shape) implements InputEncoding {
  static final float UNUSUAL = 99;

  @Override
  public int classNumber(String name) {
    return Integer.parseInt(name);
  }

  @Override
  public float[] white() {
    return Arrays.copyOf(new float[] {10, 11}, shape.input().get(2));
  }

  @Override
  public Map<Integer, Float> cell(String column, Optional<String> value) {
    return Map.of(Integer.valueOf(column), value.map(Float::valueOf).orElse(UNUSUAL));
  }
}
