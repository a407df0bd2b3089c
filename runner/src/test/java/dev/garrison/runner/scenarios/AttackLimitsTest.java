package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A run says where its attack or its defence is weaker than it seems. */
@Tag("gate")
class AttackLimitsTest {
  private static final String LEAST =
      "--dataset blobs --model jvm-logistic --nb-workers 9 --f 1 --max-step 2 ";
  private static final String ATTACK = " --nb-real-byz-workers 1 --attack ";

  private static Outcome train(String options) {
    Outcome outcome = Runs.run((LEAST + "--checkpoint-dir - " + options).split(" +"));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "centered-clipping",
        "median --pre-aggregators server-momentum",
        "centered-clipping --trainer replicated-servers",
        "scc",
        "foolsgold",
        "fldetector",
        "in-parts,rule:centered-clipping",
        "average --trainer asynchronous --pre-aggregators kardam"
      })
  void attacksSearchAgainstADefenceWithState(String defence) {
    String command =
        LEAST
            + "--experiment-args features:4 --lr 0.001 --aggregator "
            + defence
            + ATTACK
            + "optimal-little";
    try (Stepper run = new Stepper(command)) {
      assertTrue(run.start().advance(3).reports.stream().allMatch(step -> step.defenceRuns() > 0));
      assertEquals(List.of(), run.trainer.attackRemarks());
    }
    Stepper.assertResumes(command);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --lr 0.001 --aggregator median | false-averages | did not apply: no running averages
          --lr 0.001 --aggregator median | backdoor,columns:0,target:1,first:3 | did not apply: no attacker
          --lr 0.001 --aggregator median --experiment-args features:200 | optimal-little,columns:64 | searched on a sample
          --lr 0.001 --aggregator median --pre-aggregators reputation | optimal-empire | searched as if no worker were evicted
          --lr 0.001 --aggregator median --trainer asynchronous | backdoor,columns:0,target:1,first:3 | did not apply: no attacker
          --lr 0.001 --trainer peer-to-peer,graph:complete | backdoor,columns:0,target:1,first:3 | did not apply: no attacker
          --lr 0.001 --aggregator average --participation 1 --round-f 0 --seed 2 | reverse | did not apply: no attacker was drawn
          --lr 0.001 --aggregator cge | adaptive | tailored to the trimmed mean
          --lr 0.001 --trainer peer-to-peer,graph:complete | optimal-little | could not search
          """)
  void theReportSaysWhatAnAttackCouldNotDo(String defence, String attack, String remark) {
    String out = train(defence + ATTACK + attack).out();
    assertTrue(out.contains("attack: " + remark), out);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          median-of-means | true
          in-parts,rule:median-of-means | true
          median-of-means,buckets:5 | false
          """)
  void aDefaultThatDoesNotProtectIsWarnedOf(String rule, boolean warned) {
    String said = train("--lr 0.001 --aggregator " + rule).err();
    assertEquals(warned, said.contains("warn: median-of-means: With the default"), said);
  }
}
