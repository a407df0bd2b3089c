package dev.garrison.core.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dev.garrison.core.UserException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.cli.Options;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StableAbbreviationsTest {
  private static final Map<String, List<Set<String>>> PROGRAMS = ReleasedOptions.byProgram();

  private static Options options(String program, String... added) {
    OptionSet set = new OptionSet();
    Iterables.concat(Iterables.concat(PROGRAMS.get(program)), List.of(added))
        .forEach(name -> set.maybe(name, "", ""));
    return set.options();
  }

  @ParameterizedTest
  @CsvSource({
    "site, --a, address",
    "site, --ap, approve",
    "site, -pr=x, proxy",
    "site, --e=x, expires",
    "train, --v, version",
    "train, --nb-w, nb-workers",
    "redteam, --cl, client",
    "watch, --s, serve",
    "detox, --batch, batch-size"
  })
  void aReleasedAbbreviationSurvivesNewOptions(String program, String typed, String meant) {
    Arguments given = Arguments.parse(options(program, meant + "-new"), typed);
    assertEquals(Set.of(meant), Set.copyOf(given.given()));
  }

  @Test
  void whatWasAlwaysAmbiguousIsRefused() {
    String message =
        assertThrows(UserException.class, () -> Arguments.parse(options("site"), "--max"))
            .getMessage();
    assertEquals("--max: ambiguous; could be max-wait, max-parameters, max-steps", message);
  }

  @Test
  void everyProgramIsRecognizedAfterItGainsOptions() {
    PROGRAMS.forEach(
        (program, history) -> {
          Set<String> names = Sets.newHashSet(Iterables.concat(history));
          names.addAll(List.of("one", "two", "three", "four"));
          assertEquals(history, ReleasedOptions.of(names), program);
        });
  }
}
