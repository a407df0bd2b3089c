package dev.garrison.runner.recommendation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScarceClassesTest {
  @ParameterizedTest
  @CsvSource({
    "500 500 500 0 0, 1, false",
    "500 500 0 0 0, 1, true",
    "500 500 0 0 0, 0, false",
    "500 500 1 1 1, 1, true",
    "5000 5000 40 0 0, 1, false",
    "3 2 2 2 1, 1, false",
    "4 0 0 0 0, 1, false",
    "0 0 0 0 0, 1, false"
  })
  void aClassIsScarceIfAtMostTwiceFWorkersHaveEnoughOfIt(String sizes, int f, boolean scarce) {
    List<int[]> counts =
        Splitter.on(' ')
            .splitToStream(sizes)
            .map(size -> new int[] {100, Integer.parseInt(size)})
            .toList();
    assertEquals(scarce, ScarceClasses.existAmong(counts, f));
  }
}
