package dev.garrison.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the scripts of bin/reproduce do where a program they call does not do its part. */
class ReproduceScriptsTest {
  @TempDir private Path bin;

  private void stub(String program, String body) throws IOException {
    Path file = Files.writeString(bin.resolve(program), "#!/bin/sh\n" + body + "\n");
    assertTrue(file.toFile().setExecutable(true));
  }

  private Outcome run(String script, String... words) throws Exception {
    for (String file : List.of(script, "study.sh", "cells.sh")) {
      Files.copy(
          Path.of("..", "bin", "studies", file),
          Files.createDirectories(bin.resolve("studies")).resolve(file),
          StandardCopyOption.REPLACE_EXISTING);
    }
    List<String> command =
        new ArrayList<>(List.of("bash", bin.resolve("studies/" + script).toString()));
    command.addAll(List.of(words));
    return Outcome.of(new ProcessBuilder(command).directory(bin.toFile()));
  }

  @Test
  void aRunThatFailsEndsTheTableOfAdversaries() throws Exception {
    stub("runner", "echo 'error: --experiment: no such file' >&2; exit 2");
    Outcome outcome = run("majority-vote", "adversaries");
    assertEquals(2, outcome.status(), outcome.err());
    assertEquals("error: --experiment: no such file\n", outcome.err());
    assertFalse(outcome.out().contains("no adversary"), outcome.out());
  }

  @Test
  void theTableOfDetoxHasWhatTheRunsEndAt() throws Exception {
    stub(
        "runner",
        "case \"$*\" in\n"
            + "*--describe-assignment*) echo '  5  2  13 %  0.433  0 1 2 3 4' ;;\n"
            + "*average*reverse*) exit 3 ;;\n"
            + "*vote*) echo 'result: step=9 top1-X-acc=0.8100 loss=1' ;;\n"
            + "*) echo 'result: step=9 top1-X-acc=0.4200 loss=1' ;;\n"
            + "esac");
    Outcome outcome = run("detox", "9");
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(
        outcome.out().contains("| constant | median | 0.4200 | .437 | 0.8100 | .785 |"),
        outcome.out());
    assertTrue(
        outcome.out().contains("| reversed | average | diverged | diverged | diverged | .067 |"),
        outcome.out());
    assertTrue(outcome.out().contains("| on average | 0.433 (0.4334) |"), outcome.out());

    stub("runner", "echo 'error: --nb-workers: too many' >&2; exit 2");
    Outcome refused = run("detox");
    assertEquals(2, refused.status(), refused.err());
    assertEquals("error: --nb-workers: too many\n", refused.err());
  }

  /** A runner whose last word is its number of steps, and whose nodes end at 0.4 and the seed. */
  private void stubNodes(String before) throws IOException {
    stub(
        "runner",
        before
            + """

    for last; do [ "$word" != --seed ] || seed=$last; word=$last; done
    case "$*" in *peer-to-peer*) echo "nodes: accuracy 0.4$seed on average, from 0 to 1" ;; esac
    echo "result: step=$last top1-X-acc=0.5000 loss=1"
    """);
  }

  @Test
  void theTableOfPeersHasOursBesideThePublishedNumbersAndIsComputedOnce() throws Exception {
    stubNodes("");
    Outcome outcome = run("ecl-isvr", "16", "9");
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(
        outcome
            .out()
            .contains(
                "| 16 | 42.0 x3 (50.0) | 42.0 x3 (49.1) | 42.0 x3 (7.4) | 42.0 x3 | 50.0 x3 (54.5) |\n"
                    + "| 9 | 42.0 x3 | 42.0 x3 | 42.0 x3 | 42.0 x3 | 50.0 x3 |"),
        outcome.out());
    stub("runner", "exit 1");
    assertEquals(outcome.out(), run("ecl-isvr", "16", "9").out());
  }

  @Test
  void theTasksOfAnArrayComputeEveryCellOnce() throws Exception {
    stubNodes("");
    run("ecl-isvr", "--help");
    for (String task : List.of("1", "2")) {
      ProcessBuilder one =
          new ProcessBuilder("bash", "studies/ecl-isvr", "16", "--results", task)
              .directory(bin.toFile());
      one.environment()
          .putAll(
              Map.of(
                  "SLURM_ARRAY_TASK_COUNT",
                  "2",
                  "SLURM_ARRAY_TASK_MIN",
                  "1",
                  "SLURM_ARRAY_TASK_ID",
                  task));
      assertEquals(0, Outcome.of(one).status());
    }
    List<String> first = Files.readAllLines(bin.resolve("1"));
    List<String> second = Files.readAllLines(bin.resolve("2"));
    assertEquals(15, first.size() + second.size());
    assertTrue(Collections.disjoint(first, second) && !first.isEmpty() && !second.isEmpty());
  }

  @Test
  void aRunThatWasStoppedIsNoCell() throws Exception {
    stub("runner", "echo 'result: step=3 top1-X-acc=0.5000 loss=1'");
    assertEquals(143, run("ecl-isvr", "16").status());
    assertEquals("", Files.readString(bin.resolve("runs/ecl-isvr.csv")));
  }

  @Test
  void theTableOfGossipHasOursBesideThePublishedNumbers() throws Exception {
    stubNodes("case \"$*\" in *isolation*) exit 3 ;; esac");
    Outcome outcome = run("gossip", "9", "--only", "/gossip/");
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(
        outcome
            .out()
            .contains(
                "| gossip | 41.0 (91.7) | 41.0 (15.8) | 41.0 (49.0) | diverged (10.0) | 42.0 x3 (91.7) |"),
        outcome.out());
    assertTrue(outcome.out().contains("| ios | - (91.7) |"), outcome.out());
    assertEquals(2, run("gossip", "torus").status());
  }

  @Test
  void aRunThatWasStoppedIsNoResultOfTheStudy() throws Exception {
    stub("signsgd", "echo 'result: epoch=8 test-loss=0.7 test-acc=0.5000 dir=x'");
    Outcome outcome = run("signsgd", "--only", "logreg", "--seeds", "1");
    assertEquals(1, outcome.status(), outcome.err());
    assertEquals(
        "error: logreg, clean, distsgd, seed 1: stopped before epoch 80; the same command goes"
            + " on from there\n",
        outcome.err());
    assertFalse(outcome.out().contains("50"), outcome.out());
  }

  @Test
  void aFinishedRunIsAResultOfTheStudy() throws Exception {
    stub("signsgd", "echo 'result: epoch=80 test-loss=0.7 test-acc=0.5000 dir=x'");
    stub("plot", "echo figure");
    Outcome outcome = run("signsgd", "--only", "logreg", "--seeds", "2");
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.out().contains("| clean | 50.0 ± 0.0 | 95.3 |"), outcome.out());
  }
}
