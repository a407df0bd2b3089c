package dev.garrison.tools.detox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The options of DETOX's two training scripts, in one process, with few images and steps. */
class DetoxScriptsTest {
  private static final String BOTH =
      "--momentum=0.9 --comm-type=Bcast --err-mode=constant --adversarial=-100 --epochs=50"
          + " --group-size=3 --compress-grad=compress --bucket-size=5 --checkpoint-step=0"
          + " --lis-simulation=simulate ";
  private static final String TUNE =
      "-n 46 --lr=0.0625 --batch-size=32 --mode=bulyan --approach=baseline --eval-freq=200"
          + " --worker-fail=5 --max-steps=3 ";

  /** As the scripts' home folder, it has other files. */
  @TempDir private Path folder;

  private String[] words(String options) {
    return Stream.concat(
            Stream.of((BOTH + options).split(" ")),
            Stream.of("--train-dir=" + folder + "/", "--data-dir=" + folder.resolve("data")))
        .toArray(String[]::new);
  }

  private void assertTrains(String options, int batch) throws IOException {
    TinyMnist.write(folder.resolve("data"), 45 * batch, 20);
    Outcome outcome = Outcome.of(() -> Detox.run(new StopSignal(), folder, words(options)));
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.out().contains(",batch-size:" + batch + ","), outcome.out());
    // The loss of guessing among ten classes
    assertTrue(outcome.result("loss") < Math.log(10), outcome.out());
  }

  @Test
  @Tag("gate")
  void runPytorchTrains() throws IOException {
    assertTrains(
        "-n 8 --lr=0.01 --network=FC --dataset=MNIST --batch-size=4 --mode=maj_vote"
            + " --approach=cyclic --eval-freq=2000 --max-steps=3 --worker-fail=2",
        4);
  }

  @Test
  void tuneGivesEachWorkerAWholeBatch() {
    DetoxRequest request =
        DetoxRequest.of(
            Translation.SYNTAX.parse(words(TUNE + "--network=ResNet18 --dataset=Cifar10")));
    assertTrue(request.words().get(1).startsWith("cifar10,model:cifar-resnet18,batch-size:32,"));
  }

  @Test
  @Tag("long")
  void tuneTrainsASmallerNet() throws IOException {
    assertTrains(TUNE + "--network=LeNet --dataset=MNIST", 32);
  }
}
