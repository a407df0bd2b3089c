package dev.garrison.tools.detox;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.cli.Request;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole runs, small ones: what they print, leave behind and end with. */
class DetoxTest {
  private static final String SMALL =
      "-n 7 --group-size 3 --batch-size 4 --worker-fail 1 --network FC --lr 0.1 --eval-freq 2";

  @TempDir private Path folder;

  @BeforeEach
  void writeData() throws IOException {
    TinyMnist.write(folder.resolve("data"), 60, 20);
  }

  private Outcome run(String words) {
    return run(new StopSignal(), words);
  }

  private Outcome run(StopSignal stop, String words) {
    List<String> all = new ArrayList<>(List.of((SMALL + " " + words).split(" ")));
    all.addAll(List.of("--data-dir", folder.resolve("data").toString()));
    all.addAll(List.of("--train-dir", dir().toString()));
    return Outcome.of(() -> Detox.run(stop, folder, all.toArray(String[]::new)));
  }

  private Path dir() {
    return folder.resolve("models");
  }

  private static List<String> checkpoints(Path dir) throws IOException {
    try (Stream<Path> files = Files.list(dir)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".index"))
          .sorted()
          .toList();
    }
  }

  private byte[] parameters(long step) throws IOException {
    return Files.readAllBytes(dir().resolve("model.ckpt-%d.data-00000-of-00001".formatted(step)));
  }

  @Test
  @Tag("gate")
  void theRunnersCommandItPrintsGivesTheSameNumbers() throws IOException {
    Outcome outcome = run("--approach detox --max-steps 6");
    assertEquals(0, outcome.status(), outcome.err());
    assertEquals(
        List.of("0", "2", "4", "6"),
        checkpoints(dir()).stream().map(name -> name.replaceAll("\\D", "")).toList());
    byte[] made = parameters(6);

    String command = outcome.out().lines().findFirst().orElseThrow();
    assertTrue(command.startsWith("bin/runner --experiment "), command);
    // No word of it has a space or a quote in it, but parentheses, which a shell needs quoted
    String[] words = (command.replace("'", "") + " --overwrite").split(" ");
    Request.Run again =
        (Request.Run)
            Request.parse(List.of(words).subList(1, words.length).toArray(String[]::new)).action();
    String result = Training.run(again.config()).line();
    assertEquals(untimed(outcome.lastLine()), untimed(result));
    assertArrayEquals(made, parameters(6));
  }

  private static String untimed(String result) {
    // The console adds further scores after the rate, which a RunResult does not hold
    return result.replaceAll("steps-per-s=.* dir=", "dir=");
  }

  @Test
  @Tag("gate")
  void goesOnFromTheLatestCheckpointOnly() throws IOException {
    assertEquals(0, run("--max-steps 4").status());
    Outcome earlier = run("--max-steps 6 --checkpoint-step 2");
    assertEquals(2, earlier.status());
    assertEquals(
        "error: --checkpoint-step 2: runs go on from the latest checkpoint, in %s that of step 4; give that, or leave it out\n"
            .formatted(dir()),
        earlier.err());
    Outcome latest = run("--max-steps 6 --checkpoint-step 4");
    assertEquals(0, latest.status(), latest.err());
    assertTrue(latest.err().contains("resuming from the checkpoint of step 4"), latest.err());
    assertEquals(6, latest.result("step"));
  }

  @Test
  @Tag("gate")
  void anotherRunInTheFolderIsRefusedInWordsOfThisProgram() throws IOException {
    assertEquals(0, run("--max-steps 2").status());
    Outcome other = run("--max-steps 2 --seed 9");
    assertEquals(2, other.status());
    assertTrue(
        other.err().startsWith("error: --train-dir " + dir() + ": the run there is another one:"),
        other.err());
    assertTrue(
        other.err().endsWith("name another folder, or begin anew with --overwrite\n"), other.err());
    assertEquals(0, run("--max-steps 2 --seed 9 --overwrite").status());
  }

  @Test
  void whatTheRuleCannotStandIsRefusedInWordsOfThisProgram() {
    Outcome outcome = run("--approach detox --mode bulyan");
    assertEquals(2, outcome.status());
    assertTrue(
        outcome
            .err()
            .startsWith("error: --mode: bulyan: needs n >= 4f + 3, got n=2, f=0; that is left of"),
        outcome.err());
    assertFalse(Files.exists(dir()));
  }

  @Test
  void saysInOneLineWhatItIgnores() {
    Outcome outcome = run("--max-steps 1 --comm-type=Bcast --num-aggregate=5");
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(
        outcome
            .err()
            .contains("ignored, since nothing depends on it: --comm-type, --num-aggregate"),
        outcome.err());
  }

  private String hosts() throws IOException {
    Path hosts = folder.resolve("hosts");
    Files.writeString(hosts, "127.0.0.1\n127.0.0.2\n");
    return "--hostfile " + hosts;
  }

  /** Puts a program in the place of {@code bin/deploy}. */
  private void deployer(String script) throws IOException {
    Path program = Files.createDirectories(folder.resolve("bin")).resolve("deploy");
    Files.writeString(program, "#!/bin/sh\n" + script + "\n");
    assertTrue(program.toFile().setExecutable(true));
  }

  @Test
  void withAHostFileTheDeployerTrains() throws IOException {
    Path given = folder.resolve("given");
    deployer("printf '%s\\n' \"$@\" >" + given + "; exit 7");
    Outcome outcome = run(hosts());
    assertEquals(7, outcome.status(), outcome.err());
    List<String> words = Files.readAllLines(given);
    assertTrue(words.get(0).startsWith("@"), words::toString);
    assertEquals("--runner", words.get(words.size() - 2));
    assertTrue(outcome.out().startsWith("bin/deploy @"), outcome.out());
  }

  @Test
  void aSignalEndsTheDeployerToo() throws IOException {
    deployer("exec sleep 600");
    StopSignal stop = new StopSignal();
    stop.ask();
    // What a shell says of a program that SIGTERM ended
    assertEquals(143, run(stop, hosts()).status());
  }
}
