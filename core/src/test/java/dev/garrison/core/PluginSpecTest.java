package dev.garrison.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import java.util.List;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PluginSpecTest {
  @Test
  void readsAName() {
    assertEquals(new PluginSpec("multi-krum", ImmutableMap.of()), PluginSpec.parse("multi-krum"));
    assertEquals(PluginSpec.of("org.example.Rule"), PluginSpec.parse(" org.example.Rule "));
  }

  @Test
  void readsArgumentsInTheirOrder() {
    PluginSpec spec = PluginSpec.parse("rule,m:5, tau : 0.1 ,A-b_2:x:y,empty:");
    assertEquals("rule", spec.name());
    assertEquals(ImmutableMap.of("m", "5", "tau", "0.1", "A-b_2", "x:y", "empty", ""), spec.args());
    assertEquals(List.of("m", "tau", "A-b_2", "empty"), spec.args().keySet().asList());
  }

  @Test
  void parenthesesProtectCommas() {
    PluginSpec spec = PluginSpec.parse("mnist,partition:(dirichlet,alpha:0.5),batch-size:25");
    assertEquals(
        ImmutableMap.of("partition", "dirichlet,alpha:0.5", "batch-size", "25"), spec.args());
    assertEquals(
        PluginSpec.of("dirichlet").with(List.of("alpha:0.5")),
        PluginSpec.parse(spec.args().get("partition")));
  }

  @Test
  void onlyAPairAroundTheWholeValueIsDropped() {
    assertEquals("a,(b,c)", PluginSpec.parse("x,k:(a,(b,c))").args().get("k"));
    assertEquals("(a)(b)", PluginSpec.parse("x,k:(a)(b)").args().get("k"));
    assertEquals("(a)", PluginSpec.parse("x,k:((a))").args().get("k"));
    assertEquals("f(a,b)", PluginSpec.parse("x,k:f(a,b)").args().get("k"));
    assertEquals("", PluginSpec.parse("x,k:()").args().get("k"));
  }

  @Test
  void theSplitFormMeansTheSame() {
    PluginSpec whole = PluginSpec.parse("mnist,batch-size:25,partition:(dirichlet,alpha:0.5)");
    PluginSpec split =
        PluginSpec.of("mnist").with(List.of("batch-size:25", "partition:dirichlet,alpha:0.5"));
    assertEquals(whole, split);
    assertEquals(
        whole,
        PluginSpec.parse("mnist,batch-size:25").with(List.of("partition:(dirichlet,alpha:0.5)")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | \"\": expected name[,key:value]*, got no name",
        "',m:5' | \",m:5\": expected name[,key:value]*, got no name",
        "rule,m | rule: expected key:value, got \"m\"",
        "'rule,' | rule: expected key:value, got \"\"",
        "rule,:5 | rule: expected key:value, got \":5\"",
        "rule,2m:5 | rule: expected key:value, got \"2m:5\"",
        "rule,m m:5 | rule: expected key:value, got \"m m:5\"",
        "rule,m:5,m:6 | rule: argument \"m\" is given twice; give it once; if it takes a list, write m:(5,6)",
        "rule,m:5,6 | rule: expected key:value, got \"6\"; put a value with commas in parentheses, as key:(a,b)",
        "rule,m:(5 | \"rule,m:(5\": \"(\" without \")\"",
        "rule,m:5) | \"rule,m:5)\": \")\" without \"(\"",
        "rule,m:)( | \"rule,m:)(\": \")\" without \"(\"",
      })
  void namesWhatIsWrong(String text, String message) {
    UserException refused = assertThrows(UserException.class, () -> PluginSpec.parse(text));
    assertEquals(message, refused.getMessage());
  }

  @Test
  void theSplitFormNamesWhatIsWrong() {
    assertRefused("rule: expected key:value, got \"m 5\"", PluginSpec.of("rule"), "m 5");
    assertRefused(
        "rule: argument \"m\" is given twice; give it once; if it takes a list, write m:(5,6)",
        PluginSpec.parse("rule,m:5"),
        "m:6");
    assertRefused("\"m:(5\": \"(\" without \")\"", PluginSpec.of("rule"), "m:(5");
  }

  @Property(tries = 300, seed = "20261120")
  void theTextOfASpecReadsBack(@ForAll("specs") PluginSpec spec) {
    assertEquals(spec, PluginSpec.parse(spec.toString()), spec.toString());
  }

  @Provide
  Arbitrary<PluginSpec> specs() {
    Arbitrary<String> words = Arbitraries.strings().withChars("ab5:.-").ofMaxLength(4);
    Arbitrary<String> values =
        Arbitraries.lazyOf(
            () -> words,
            () -> values(words),
            () -> values(words).list().ofMinSize(1).ofMaxSize(3).map(v -> String.join(",", v)));
    return Arbitraries.maps(Arbitraries.strings().alpha().ofMinLength(1).ofMaxLength(3), values)
        .ofMaxSize(3)
        .map(args ->
            PluginSpec.of("name")
                .with(
                    args.entrySet().stream()
                        .map(arg -> arg.getKey() + ":" + arg.getValue())
                        .collect(Collectors.toList())));
  }

  private static Arbitrary<String> values(Arbitrary<String> words) {
    return words
        .list()
        .ofMinSize(1)
        .ofMaxSize(3)
        .map(parts -> "(" + String.join(",", parts) + ")" + (parts.size() == 2 ? "(x)" : ""));
  }

  private static void assertRefused(String message, PluginSpec spec, String token) {
    UserException refused = assertThrows(UserException.class, () -> spec.with(List.of(token)));
    assertEquals(message, refused.getMessage());
  }

  @Test
  void deepNestingIsRefusedInAShortLine() {
    assertEquals("a", PluginSpec.parse("a,of:(".repeat(64) + "a" + ")".repeat(64)).name());
    String deep = "a,of:(".repeat(5000) + "a" + ")".repeat(5000);
    String message = assertThrows(UserException.class, () -> PluginSpec.parse(deep)).getMessage();
    assertTrue(message.endsWith("more than 64 levels of parentheses; nest fewer plugins"), message);
    assertTrue(message.length() < 200, message);
  }
}
