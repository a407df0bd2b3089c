package dev.garrison.runner.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.core.UserException;
import dev.garrison.runner.cli.Request;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RunConfigBuilderTest {
  private static RunConfigBuilder least() {
    return RunConfig.builder().aggregator("median").workers(7).withoutFiles();
  }

  private static RunConfig asked(String words) {
    return ((Request.Run) Request.parse(words.split(" ")).action()).config();
  }

  @Test
  void saysWhatTheCommandLineSays() {
    RunConfig built =
        least()
            .experiment("mnist,model:mlp")
            .preAggregators("nnm", "clipping,threshold:5")
            .optimizer("adam")
            .learningRate("fixed,initial-rate:0.1")
            .codec("sign")
            .declaredByzantine(2)
            .attack("little,z:1.5", 2)
            .byzantineIds(List.of(5, 1))
            .localAttack("noise", 1)
            .trustedWorkers(List.of(0))
            .seed(-3)
            .workerMomentum(0.9)
            .steps(40)
            .evaluateEvery(10)
            .quiet()
            .option("step-timeout", "5")
            .build();
    RunConfig asked =
        asked(
            "--aggregator median --nb-workers 7 --checkpoint-dir - --experiment mnist,model:mlp"
                + " --pre-aggregators nnm clipping,threshold:5 --optimizer adam --learning-rate"
                + " fixed,initial-rate:0.1 --codec sign --nb-decl-byz-workers 2 --attack"
                + " little,z:1.5 --nb-real-byz-workers 2 --byzantine-ids 5,1 --local-attack noise"
                + " --nb-local-byz-workers 1 --trusted-workers 0 --seed=-3 --worker-momentum 0.9"
                + " --max-step 40 --evaluation-delta 10 --no-progress --step-timeout 5");
    assertEquals(asked, built);
    assertEquals(ImmutableSortedSet.of(1, 5), built.population().byzantine());
    assertEquals(
        asked(
            "--aggregator median --nb-workers 7 --checkpoint-dir runs/a --max-epoch 3 --evaluation-epoch 1"
                + " --evaluation-wait --checkpoint-period 5.5"),
        least()
            .runDir(Path.of("runs", "a"))
            .epochs(3)
            .evaluateEveryEpochs(1)
            .checkpointEvery(5.5)
            .build());
  }

  @Test
  void anOptionHasAllTheNamesOfTheCommandLine() {
    assertEquals(
        least().learningRate("0.01").declaredByzantine(2).epochs(3).experiment("blobs").build(),
        least()
            .learningRate("0.5")
            .option("lr", "0.01")
            .option("f", "2")
            .option("epochs", "3")
            .option("dataset", "blobs")
            .build());
  }

  @Test
  void theLastWordCounts() {
    assertEquals(8, least().workers(8).build().population().workers());
  }

  @Test
  void mistakesNameTheOption() {
    UserException e = assertThrows(UserException.class, () -> least().declaredByzantine(8).build());
    assertEquals(Optional.of("nb-decl-byz-workers"), e.option());
    e = assertThrows(UserException.class, () -> RunConfig.builder().aggregator("median").build());
    assertEquals(Optional.of("nb-workers"), e.option());
    e = assertThrows(UserException.class, () -> least().option("sede", "3"));
    assertEquals("unknown option --sede; did you mean --seed?", e.getMessage());
    e = assertThrows(UserException.class, () -> least().experiment("mnist,model"));
    assertEquals("--experiment mnist: expected key:value, got \"model\"", e.getMessage());
  }
}
