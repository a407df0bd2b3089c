package dev.garrison.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ShellWordsTest {
  @Test
  void theCommandCanBePastedIntoAShell() {
    assertEquals(
        "--attacks 'own,inner:(a,b:1)' --seeds=2 'it'\\''s' ''",
        ShellWords.join(List.of("--attacks", "own,inner:(a,b:1)", "--seeds=2", "it's", "")));
  }
}
