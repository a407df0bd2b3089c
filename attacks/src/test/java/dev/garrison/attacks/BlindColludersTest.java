package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Batch;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlindColludersTest {
  /** Worker w always has the update (8 + 8w, 0), and the momentum is 0.5. */
  private record ConstantUpdates(boolean workersLookAhead) implements KnownModel {
    @Override
    public void update(int worker, long number, float[] out) {
      out[0] = 8 + 8 * worker;
      out[1] = 0;
    }

    @Override
    public float workerMomentum() {
      return 0.5f;
    }

    @Override
    public List<Tensor> layout() {
      throw new UnsupportedOperationException();
    }

    @Override
    public float[] parameters() {
      throw new UnsupportedOperationException();
    }

    @Override
    public int examples(int worker) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Batch batch(int worker, long number) {
      throw new UnsupportedOperationException();
    }

    @Override
    public float gradient(float[] at, Batch batch, float[] out) {
      throw new UnsupportedOperationException();
    }
  }

  /** The updates' mean is 12, and half of their distance is 4. */
  @ParameterizedTest
  @CsvSource({"false, 0.5, 0.75", "true, 0.75, 0.875"})
  void theyImitateTheRowsOfHonestWorkers(boolean looksAhead, float firstShare, float secondShare) {
    BlindColluders colluders = new BlindColluders(new ConstantUpdates(looksAhead));
    float[][] forged = new float[2][2];
    colluders.forge(0, List.of(0, 1), Row.of(new float[] {0, 1}), Row.ofEach(forged));
    assertArrayEquals(new float[] {12 * firstShare, 4 * firstShare}, forged[1]);

    BlindColluders resumed = new BlindColluders(new ConstantUpdates(looksAhead));
    resumed.restore(colluders.state());
    resumed.forge(1, List.of(0, 1), Row.of(new float[] {0, 1}), Row.ofEach(forged));
    assertArrayEquals(new float[] {12 * secondShare, 4 * secondShare}, forged[1]);
  }
}
