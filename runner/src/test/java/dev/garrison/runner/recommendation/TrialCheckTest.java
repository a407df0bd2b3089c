package dev.garrison.runner.recommendation;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.training.Kinds;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A mistake ends the choice of a rate, with a named rule and with the recommended defence. */
class TrialCheckTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--aggregator krum --f 1 | --aggregator: krum: needs n >= 2f + 3",
        "--aggregator fltrust --trusted-examples 9999999 | --trusted-examples: expected at most",
        "--aggregator median --keep-best | --keep-best: needs validation examples",
        "--f 1 --keep-best | --keep-best: needs validation examples",
        "--f 1 --nb-real-byz-workers 1 --attack revers | --attack: unknown attack",
        "--f 1 --codec sing | --codec: unknown codec",
        "--trainer peer-to-peer,algoritm:ios | --trainer: peer-to-peer: unknown argument"
      })
  void aMistakeGetsNoRecommendation(String more, String expected) {
    OptionValues options =
        Request.arguments(("--dataset blobs --nb-workers 4 " + more).split(" ", -1));
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      UserException refused =
          assertThrows(UserException.class, () -> Recommendation.of(registry, options));
      assertTrue(refused.getMessage().startsWith(expected), refused.getMessage());
    }
  }
}
