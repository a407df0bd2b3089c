package dev.garrison.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.core.PluginRegistry;
import dev.garrison.testing.NeedsFonts;
import dev.garrison.testing.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class BenchmarkOptionsTest {
  @TempDir private Path folder;

  static Stream<Arguments> optionsWithValues() {
    return Stream.of(
            RuleBenchmark.program(),
            WireBenchmark.program(),
            SignTable.program(),
            CodecBenchmark.program(),
            PeerBenchmark.program(),
            MpiBenchmark.program())
        .flatMap(program ->
            program.syntax().options().getOptions().stream()
                .filter(option -> option.hasArg() && !option.hasOptionalArg())
                .map(option -> Arguments.of(program, option.getLongOpt())));
  }

  /** An option that nobody reads would let the measurement begin. */
  @ParameterizedTest(name = "{1}")
  @MethodSource("optionsWithValues")
  @Tag("gate")
  void everyOptionIsReadBeforeAnythingIsMeasured(BenchmarkProgram program, String option)
      throws Exception {
    // No number, no rule, and no place for a file
    Path wrong = Files.writeString(folder.resolve("file"), "").resolve("below");
    assertRefused(program, "--" + option, wrong.toString());
  }

  @Test
  void theNameOfAnotherBenchmarkIsItsFirstWord() {
    for (String other : new String[] {"--wire", "--signs", "--codecs", "--peers", "--sites"}) {
      assertRefused(RuleBenchmark.program(), other);
    }
  }

  @Test
  @NeedsFonts
  @Tag("gate")
  void scalingHeedsTheSizesAndSaysHowLongItTakes() {
    Outcome outcome =
        Outcome.of(() ->
            RuleBenchmark.program()
                .run(
                    ("--n 5 --d 99 --only median,kardam --scaling " + folder + "/figure.png")
                        .split(" ")));
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(
        outcome.out().matches("(?s).*1 sizes: this takes about .*n=5 f=1 d=99:.*"), outcome.out());
    assertTrue(Files.exists(folder.resolve("figure.png")));
  }

  @Test
  void aRuleThatRefusesTheSizesIsNamedOnce() {
    List<String> refusals = new ArrayList<>();
    try (PluginRegistry registry =
        PluginRegistry.load(List.of(Aggregator.KIND, PreAggregator.KIND), List.of())) {
      new RuleTimer(registry, Optional.of(List.of("bulyan", "in-parts")))
          .forEach(Rows.random(12, 1), 4, (name, call) -> fail(name), refusals::add);
    }
    assertLinesMatch(List.of("bulyan: needs .*", "in-parts: multi-krum: needs .*"), refusals);
  }

  private static void assertRefused(BenchmarkProgram program, String... words) {
    Outcome outcome = Outcome.of(() -> program.run(words));
    assertEquals(2, outcome.status(), outcome.err());
    assertTrue(outcome.err().matches("error: " + words[0] + "[: ].*\n"), outcome.err());
    assertEquals("", outcome.out());
  }
}
