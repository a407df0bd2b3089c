package dev.garrison.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.codec.Payload;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StepResultsTest {
  private final List<Payload> returned = new ArrayList<>();
  private final Payload row = new Payload.Floats(new float[] {1});
  private final StepResults round =
      new StepResults(ImmutableList.of(new WorkerResult(0, row, 0, new float[0])), returned::add);

  @Test
  void rowsGoBackWhenTheOwnerCloses() {
    assertEquals(List.of(), returned);
    round.close();
    assertEquals(List.of(row), returned);
  }

  @Test
  void closingOnceTooOftenIsABug() {
    round.close();
    assertThrows(IllegalStateException.class, round::close);
  }
}
