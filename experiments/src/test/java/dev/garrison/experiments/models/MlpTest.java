package dev.garrison.experiments.models;

import static dev.garrison.experiments.models.Oracle.dense;
import static dev.garrison.experiments.models.Oracle.relu;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Weight;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MlpTest extends ModelContract {
  MlpTest() {
    super(() -> new Mlp("100", Cnn.Init.HE), IMAGES, 79_510);
  }

  @Override
  Oracle.Net net() {
    return (x, w) -> dense(relu(dense(x, w[0], w[1])), w[2], w[3]);
  }

  @Test
  void fitsAnyClassificationAndARegression() {
    assertTrue(model().fits(IMAGES));
    assertTrue(model().fits(POINTS));
    assertTrue(model().fits(REGRESSION));
  }

  @Test
  void takesSeveralLayers() {
    Model deep = new Mlp("64-32", Cnn.Init.HE);

    assertEquals(
        ImmutableList.of(
            ImmutableList.of(784, 64),
            ImmutableList.of(64),
            ImmutableList.of(64, 32),
            ImmutableList.of(32),
            ImmutableList.of(32, 10),
            ImmutableList.of(10)),
        deep.weights(IMAGES).stream().map(Weight::shape).collect(ImmutableList.toImmutableList()));
  }

  @Test
  void canStartAsPyTorchDoes() {
    checkStartsAsPyTorchDoes(new Mlp("100", Cnn.Init.PYTORCH));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "-5", "64-", "64--32", "a", "1.5", "99999999999"})
  void refusesWhatAreNoSizes(String hidden) {
    IllegalArgumentException refusal =
        assertThrows(IllegalArgumentException.class, () -> new Mlp(hidden, Cnn.Init.HE));

    assertEquals(
        "hidden: positive numbers joined by hyphens, got \"" + hidden + "\"", refusal.getMessage());
  }
}
