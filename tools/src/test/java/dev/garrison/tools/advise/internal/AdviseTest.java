package dev.garrison.tools.advise.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.Main;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdviseTest {
  private static final String DATA =
      "--dataset blobs,features:4,classes:3 --model jvm-logistic --max-step 10 ";

  private static Outcome advise(int status, String options) {
    Outcome outcome =
        Outcome.of(() -> Advise.run(new StopSignal(), (options + " --processes 1").split(" +")));
    assertEquals(status, outcome.status(), outcome.out() + outcome.err());
    return outcome;
  }

  @Test
  void itAdvisesTheRobustRuleWithACommandThatTrains() {
    Outcome advice =
        advise(0, DATA + "--nb-workers 7 --f 2 --seeds 1 --budget 1h --defences average median");
    assertLinesMatch(
        List.of(
            "defence +worst +sd +under +clean +backdoor +baseline +ms +attacks +seeds",
            "median .* 16 +1",
            "average .*",
            ">>>>",
            "Clean runs chose the learning rate .*",
            "The backdoor works: .*columns:.0,1,2.*",
            ">>>>",
            "This ranking is evidence, not proof.*",
            ">>>>",
            "garrison train .*--aggregator median.*"),
        advice.out().lines().toList());
    String command = advice.lastLine().replace("garrison train ", "") + " --checkpoint-dir -";
    assertFalse(command.contains("holdout"), command);
    assertEquals(0, Outcome.of(() -> Main.run(new StopSignal(), command.split(" +"))).status());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      --f 0 | say how many workers may lie
      --f 4 | n=7, f=4
      --f 1 --aggregator median | name candidates with --defences
      --f 1 --attack zero | run its own attacks
      --f 1 --checkpoint-dir x | keeps no files
      --f 1 --trainer peer-to-peer | the rules of servers
      --f 1 --defences nothing | --defences
      --f 1 --backdoor columns:9,target:0 | there is no column "9"
      --f 1 --validation 2 | a share from
      --f 1 --budget 1 | --budget: too small
      --f 1 --batch-size 2 --max-attack-success 0.1 | needs a --backdoor that works
      --f 1 --no-progress --lr 0.1 --backdoor columns:0,target:0,first:99 --max-attack-success 0.1 | from a baseline of
      """)
  void refusesInOneLine(String options, String reason) {
    String said = advise(2, DATA + "--nb-workers 7 " + options).err();
    assertTrue(said.contains(reason) && said.lines().count() == 1, said);
  }
}
