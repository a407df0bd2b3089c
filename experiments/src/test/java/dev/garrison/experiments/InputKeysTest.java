package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class InputKeysTest {
  @Test
  void keysAreDistinctPythonIdentifiers() {
    assertEquals(
        List.of("a_b_0", "a_b", "class_", "arg_0", "Area__m__", "arg___", "arg____6", "A_b_7"),
        List.copyOf(
            InputKeys.of(List.of("a b", "a_b", "class", "0", "Area (m²)", "年齢", "身長", "A_b"))
                .values()));
  }
}
