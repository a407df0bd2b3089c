package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands that an earlier release accepted still run, and warn where that release was silent. */
@Tag("gate")
class EarlierCommandsTest {
  private static final String TINY =
      "--dataset blobs,features:4 --model jvm-logistic --nb-workers 5 --max-step 2 --no-progress ";

  private static Outcome train(String options) {
    Outcome outcome = Runs.run(RunFiles.words(TINY + options + " --checkpoint-dir -"));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private static String warningAbout(String option) {
    return option.replaceFirst(" .*", ": ignored");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --aggregator-args m:3 | --trainer peer-to-peer
          --optimizer-args momentum:0.5 | --trainer peer-to-peer
          --state-aggregator-args m:3 | --trainer peer-to-peer
          --codec-args ratio:0.1 | --trainer replicated-servers --aggregator median
          --local-attack blind-inversion --nb-local-byz-workers 1 | --trainer peer-to-peer --attack label-flip --nb-real-byz-workers 1
          --local-attack noise --nb-local-byz-workers 1 | --trainer replicated-servers --aggregator median --attack label-flip --nb-real-byz-workers 1
          --trusted-examples 5 | --aggregator average
          --attack little,zz:1 | --aggregator average --nb-real-byz-workers 0
          --local-attack nois | --aggregator average --nb-local-byz-workers 0
          """)
  void anIgnoredOptionIsNamedAndChangesNothing(String option, String rest) {
    String said = train(rest + " " + option).err();
    assertTrue(said.contains("warn: " + warningAbout(option)), said);
    assertArrayEquals(Stepper.train(TINY + rest, 2), Stepper.train(TINY + rest + " " + option, 2));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --attack-args z:3 | --f 1
          --local-attack-args a:1 | --f 1
          --ev-job-name ps | --f 1
          --evaluation-file e | --evaluation-period -1
          --summary-dir s | --summary-period -1
          --summary-delta 5 | --summary-dir -
          --checkpoint-delta 10 | --checkpoint-dir -
          --checkpoint-keep 2 | --checkpoint-period -1
          --credentials here | --server {"ps":["127.0.0.1:1"]} --wk-job-name ps
          """)
  void onlyACommandLineMayHaveWhatOnlyTheFirstReleaseIgnored(String option, String rest) {
    String clean = TINY + "--aggregator average " + rest;
    String[] words = RunFiles.words(clean + " " + option);
    List<String> warnings = new ArrayList<>();
    Request.Run run = (Request.Run) Request.read(warnings::add, words).action();
    assertEquals(Request.arguments(RunFiles.words(clean)).words(), run.config().options().words());
    assertEquals(1, warnings.size(), warnings::toString);
    assertTrue(warnings.get(0).startsWith(warningAbout(option)), warnings::toString);
    assertThrows(UserException.class, () -> RunConfig.of(Request.arguments(words)));
  }

  @Test
  void aClusterThatSendsWholeParametersIgnoresResync() throws IOException {
    StopSignal stop = new StopSignal();
    stop.ask();
    int[] ports = FreePorts.take(2);
    Outcome outcome =
        Runs.run(
            stop,
            RunFiles.words(
                TINY
                    + "--aggregator average --checkpoint-dir - --insecure --resync 5 --server {\"ps\":[\"127.0.0.1:%d\"],\"workers\":[\"127.0.0.1:%d\"]}"
                        .formatted(ports[0], ports[1])));
    assertEquals(143, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains("warn: --resync: ignored"), outcome.err());
  }

  @Test
  void aStoredRunWithAnIgnoredOptionIsRepeated(@TempDir Path dir) {
    Outcome first =
        Runs.run(
            RunFiles.words(
                TINY
                    + "--trainer peer-to-peer --aggregator-args m:3 --evaluation-period -1 --checkpoint-dir "
                    + dir));
    Outcome again = Runs.run("--from", dir.toString(), "--checkpoint-dir", "-");
    assertTrue(again.err().contains("warn: --aggregator-args: ignored"), again.err());
    assertEquals(first.result("loss"), again.result("loss"));
  }

  @Test
  void fWorkersRunAnAttackWithoutANumber() {
    String attacked = TINY + "--aggregator average --lr 0.1 --f 2 --attack reverse";
    assertArrayEquals(
        Stepper.train(attacked + " --nb-real-byz-workers 2", 2), Stepper.train(attacked, 2));
  }

  @Test
  void anAttackWithNeitherANumberNorFIsRefused() {
    Outcome outcome =
        Runs.run(RunFiles.words(TINY + "--aggregator average --attack reverse --checkpoint-dir -"));
    assertEquals(2, outcome.status(), outcome.err());
    assertTrue(
        outcome.err().startsWith("error: --nb-real-byz-workers: missing; say how many"),
        outcome.err());
  }

  @Test
  void aRunWhoseAttackWasDroppedResumesWithoutIt(@TempDir Path dir) {
    String clean = TINY + "--aggregator median --lr 0.1 --f 1 --checkpoint-dir " + dir;
    assertEquals(0, Runs.run(RunFiles.words(clean)).status());
    Outcome again = Runs.run(RunFiles.words(clean + " --attack reverse"));
    assertEquals(0, again.status(), again.err());
    assertTrue(again.err().contains("warn: --attack: ignored"), again.err());
  }
}
