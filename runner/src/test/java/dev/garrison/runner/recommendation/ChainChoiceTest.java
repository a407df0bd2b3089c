package dev.garrison.runner.recommendation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.diagnostics.Cautions;
import dev.garrison.runner.training.Kinds;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which runs get the rules tempered and anchored, and the look-ahead. */
@Tag("gate")
class ChainChoiceTest {
  private static final String RUN =
      "--experiment blobs,features:4,model:logistic --max-step 20 --lr 0.5 --checkpoint-dir - ";

  private static String recommended(String options) {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      String[] words = (RUN + options).split(" ", -1);
      return String.join("\n", Recommendation.of(registry, Request.arguments(words)).lines());
    }
  }

  private static List<String> cautions(String options) {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      return Cautions.of(registry, RunConfig.of(Request.arguments((RUN + options).split(" ", -1))));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --nb-workers 3 --f 1 | tempered | true
          --nb-workers 6 --f 2 | tempered | true
          --nb-workers 7 --f 2 | caf | true
          --nb-workers 3 --f 0 | caf | true
          --nb-workers 3 --f 1 --pre-aggregators winsorize | caf | true
          --nb-workers 3 --f 1 --worker-momentum 0.9 | caf | false
          --nb-workers 3 --f 1 --look-ahead never | caf | false
          --nb-workers 3 --f 1 --look-ahead always | tempered | false
          --nb-workers 3 --f 1 --worker-momentum 0.5 | caf | false
          --nb-workers 3 --f 1 --worker-clip 1 | caf | true
          --nb-workers 3 --f 1 --optimizer adam,adam-beta1:0 | caf | false
          --nb-workers 3 --f 1 --weights examples | trimmed-mean | true
          --nb-workers 3 --f 1 --local-steps 2 --local-learning-rate 0.1 | anchored,clamp:false,tempered:true | false
          --nb-workers 5 --f 1 --local-steps 2 --local-learning-rate 0.1 --codec top-k,ratio:0.5 | anchored,clamp:false | false
          --nb-workers 5 --f 1 --local-steps 2 --local-learning-rate 0.1 --pre-aggregators winsorize | anchored | false
          --nb-workers 5 --f 1 --local-steps 2 --local-learning-rate 0.1 --pre-aggregators nnm winsorize | caf | false
          --nb-workers 5 --f 1 --privacy rate:0.2,noise:1 --pre-aggregators winsorize | anchored | true
          --nb-workers 5 --f 1 --privacy rate:0.2,noise:1 | anchored | true
          --nb-workers 3 --f 1 --privacy rate:0.2,noise:1 | anchored | true
          --nb-workers 9 --f 1 --privacy rate:0.2,noise:1 --participation 5 | anchored | true
          --nb-workers 5 --f 1 --privacy rate:0.2,noise:1 --pre-aggregators nnm | caf | true
          --nb-workers 5 --f 1 --trainer asynchronous,fair:true | caf | false
          """)
  void temperedNeedsManyLiarsClippingAndTheLookAhead(String options, String rule, boolean ahead) {
    String lines = recommended(options);
    String chosen = lines.lines().findFirst().orElseThrow() + " ";
    assertTrue(chosen.contains("--aggregator " + rule + " "), lines);
    assertEquals(ahead, chosen.contains("--look-ahead auto"), lines);
    assertEquals(rule.equals("tempered"), lines.contains("so the rule is tempered"), lines);
  }

  @Test
  void theNotesRemedyGivesTheChainOfMoreWorkers() {
    String lines = recommended("--nb-workers 3 --f 1");
    assertTrue(lines.contains("lets plain backdoors pass"), lines);
    assertTrue(
        lines.contains("\"winsorize --aggregator caf\" in place of \"--aggregator tempered\""));
    String replaced = lines.replaceFirst("--aggregator tempered", "winsorize --aggregator caf");
    assertTrue(
        replaced.matches(
            "(?s)chosen: --pre-aggregators clipping,threshold:\\S+ winsorize --aggregator caf .*"),
        replaced);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --partition classes,per-worker:3 | clipping,threshold:\\S+ --aggregator tempered | true
          --partition classes,per-worker:3 --participation 12 | chosen: --aggregator anchored,clamp:false,tempered:true | true
          --partition classes,per-worker:3 --look-ahead never | clipping,threshold:\\S+ --aggregator anchored,clamp:false,tempered:true | true
          --partition classes,per-worker:5 | winsorize --aggregator caf | false
          --partition dirichlet,alpha:1 | winsorize --aggregator caf | false
          --partition iid | winsorize --aggregator caf | false
          --partition classes,per-worker:3 --privacy rate:0.2,noise:1 | --aggregator anchored | true
          --local-steps 2 --local-learning-rate 0.1 | tempered:true | true
          --local-steps 2 --local-learning-rate 0.1 --pre-aggregators winsorize | --aggregator anchored | false
          """)
  void aScarceClassIsNotClampedAndTheNextLineSaysIfBackdoorsPass(
      String options, String chain, boolean pass) {
    String lines = recommended("--experiment-args classes:10 --nb-workers 14 --f 3 " + options);
    assertTrue(lines.matches("(?s).*" + chain + " .*"), lines);
    assertEquals(pass, lines.matches("chosen: .*\nnote: .*lets plain backdoors pass(?s).*"), lines);
    assertEquals(pass, lines.contains("backdoors"), lines);
  }

  @Test
  void temperedWarnsWithoutAFixedClippingOrTheLookAhead() {
    String named = "--nb-workers 3 --f 1 --aggregator tempered";
    assertTrue(cautions(named).get(0).startsWith("tempered: without a fixed clipping"));
    String clipped = named + " --pre-aggregators clipping,threshold:1 --worker-momentum 0.9";
    assertTrue(cautions(clipped).get(0).endsWith("add --look-ahead auto"));
    assertEquals(List.of(), cautions(clipped + " --look-ahead auto"));
  }
}
