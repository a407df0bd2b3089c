package dev.garrison.experiments.tensors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HalfFloatsTest {
  @ParameterizedTest
  @CsvSource({"F16, 10, 15", "BF16, 7, 127"})
  void everyValueIsAsDefinedAndEveryMidpointGoesToTheEvenOne(
      ElementType type, int digits, int bias) {
    int infinity = (2 * bias + 1) << digits;
    double before = 0;
    for (int bits = 1; bits < infinity; bits++) {
      int exponent = bits >> digits;
      double significand = bits % (1 << digits) + (exponent > 0 ? 1 << digits : 0);
      double value = Math.scalb(significand, Math.max(1, exponent) - bias - digits);
      assertEquals(value, read(type, bits));
      assertEquals(-value, read(type, bits | 0x8000));
      float middle = (float) ((before + value) / 2);
      assertEquals(bits & ~1, written(type, middle));
      assertEquals(bits - 1, written(type, Math.nextDown(middle)));
      assertEquals(bits | 0x8000, written(type, -Math.nextUp(middle)));
      before = value;
    }
    assertEquals(infinity - 1, written(type, Float.MAX_VALUE));
    for (float special : new float[] {Float.NaN, Float.NEGATIVE_INFINITY, -0f}) {
      assertEquals(special, (float) read(type, written(type, special)));
    }
  }

  private static double read(ElementType type, int bits) {
    return type.get(ByteBuffer.allocate(2).putShort((short) bits).flip());
  }

  private static int written(ElementType type, float value) {
    ByteBuffer bytes = ByteBuffer.allocate(2);
    type.put(bytes, value);
    return Short.toUnsignedInt(bytes.getShort(0));
  }
}
