package dev.garrison.tools.evaluate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import dev.garrison.runner.options.EveryOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvaluateOptionsTest {
  /** Whoever adds an option adds a line; {@link EveryOption} says how. */
  @Test
  void everyOptionActsOrIsRefused() {
    EveryOption.of("--csv=-", EvaluateRequest.SYNTAX, EvaluateRequest::of)
        .holds(
            EvaluateRequest.SYNTAX.options(),
            """
            --help
            --model-dir here
            --eval-freq 5
            --eval-batch-size 5
            --network FC
            --dataset SVHN
            --last-step 5
            --csv here
            """);
  }

  @Test
  void theRunSaysWhatTheOptionsDoNot() {
    assertEquals(
        new EvaluateRequest(
            Path.of("output", "models"),
            1,
            OptionalInt.empty(),
            Optional.empty(),
            Optional.empty(),
            Integer.MAX_VALUE,
            Optional.empty()),
        EvaluateRequest.of(EvaluateRequest.SYNTAX.parse()));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "--model-dir pom.xml | --model-dir pom.xml: is not a folder; name that of a run",
        "--eval-freq 0 | --eval-freq: expected an integer >= 1, got \"0\"",
        "--eval-batch-size 0 | --eval-batch-size: expected an integer >= 1, got \"0\"",
        "--network AlexNet | --network: expected one of LeNet, FC,",
        "--csv . | --csv .: is a folder, expected a file",
      })
  void mistakesAreToldInOneLine(String words, String expected) {
    String message =
        assertThrows(
                UserException.class,
                () -> EvaluateRequest.of(EvaluateRequest.SYNTAX.parse(words.split(" "))))
            .getMessage();
    assertTrue(message.startsWith(expected), message);
    assertEquals(1, message.lines().count(), message);
  }
}
