package dev.garrison.experiments.bundled;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.models.Cnn;
import java.net.URISyntaxException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DigitsTest {
  @Test
  void itsOwnModelIsCnn() throws URISyntaxException {
    try (Experiments experiments = new Experiments()) {
      assertInstanceOf(Cnn.class, experiments.create("digits").model());
    }
  }

  @Test
  @Tag("gate")
  void hasTheDrawnDigits() throws URISyntaxException {
    try (Experiments experiments = new Experiments()) {
      Experiment digits = experiments.create("digits,model:for-images");
      assertEquals(10_000, digits.train().size());
      assertEquals(2_000, digits.test().size());
      assertEquals(new DataShape(ImmutableList.of(28, 28, 1), 10), digits.train().shape());
    }
  }

  @Test
  void refusesNetsForTables() throws URISyntaxException {
    try (Experiments experiments = new Experiments()) {
      String message =
          assertThrows(UserException.class, () -> experiments.create("digits,model:for-tables"))
              .getMessage();
      assertTrue(
          message.startsWith(
              "digits: model for-tables does not fit inputs of shape [28, 28, 1] with 10 classes;"
                  + " models that do: "),
          message);
      assertTrue(message.contains("for-images"), message);
    }
  }
}
