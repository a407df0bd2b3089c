package dev.garrison.cloud;

import dev.garrison.runner.options.EveryOption;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CloudOptionsTest {
  private static final String SSH = "--on master; --private; --ssh other";

  /** Whoever adds an option adds it here; {@link EveryOption} says how. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "LAUNCH | c.json | --yes",
        "LIST | c.json | ",
        "GET_HOSTS | c.json | --private; --public; --out other",
        "RUN_COMMAND | c.json df | " + SSH,
        "KILL | c.json | " + SSH,
        "SHUTDOWN | c.json | --yes",
      })
  void everyOptionActsOrIsRefused(Verb verb, String least, String own) {
    String all = "--help; --endpoint http://127.0.0.1" + (own == null ? "" : "; " + own);
    EveryOption.of(least, verb.syntax(), given -> CloudRequest.read(verb, given))
        .holds(verb.syntax().options(), all.replace("; ", "\n"));
  }
}
