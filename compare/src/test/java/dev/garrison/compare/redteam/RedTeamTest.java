package dev.garrison.compare.redteam;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dev.garrison.compare.sweep.Sweep;
import dev.garrison.core.ShellWords;
import dev.garrison.core.files.Durable;
import dev.garrison.runner.scenarios.OwnAttack;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.NeedsFonts;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import dev.garrison.testing.Printed;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole red teams, small ones. */
@Tag("gate")
class RedTeamTest {
  private static final String DEFENCE =
      "--experiment logreg --nb-workers 7 --nb-decl-byz-workers 2"
          + " --evaluation-delta 10 --learning-rate-args initial-rate:0.1 ";

  @TempDir private Path folder;
  private final Printed printed = new Printed();
  private final StopSignal stop = new StopSignal();

  @AfterEach
  void release() {
    printed.close();
  }

  private int run(String text) {
    printed.reset();
    List<String> words = new ArrayList<>(List.of((DEFENCE + text).split(" ", -1)));
    words.add("--no-control");
    if (!text.contains("--max-step")) {
      words.add("--max-step=20");
    }
    if (!text.contains("--report-dir")) {
      words.addAll(List.of("--report-dir", report("").toString()));
    }
    return RedTeam.run(stop, words.toArray(String[]::new));
  }

  private Path report(String file) {
    return folder.resolve("deep/report").resolve(file);
  }

  private String printed() {
    return printed.out();
  }

  private String said() {
    return printed.err();
  }

  /** Without the times, which differ. */
  private List<String> results() throws IOException {
    return Files.readAllLines(report("redteam.csv")).stream()
        .map(line -> line.substring(0, line.lastIndexOf(',')))
        .toList();
  }

  @Test
  @NeedsFonts
  void reportsEveryAttackAndSeed() throws IOException {
    assertEquals(
        0,
        run("--aggregator median --attacks none,reverse,nan --seed 5 --seeds 2 --processes 1"),
        said());

    List<String> csv = results();
    assertEquals(7, csv.size(), csv.toString());
    assertEquals("attack,seed,final,best,diverged,skipped", csv.get(0));
    assertTrue(csv.stream().anyMatch(line -> line.startsWith("reverse,6,0.")), csv.toString());
    assertEquals(4, Files.readAllLines(report("redteam-attacks.csv")).size());
    String page = Files.readString(report("redteam.html"));
    assertTrue(page.contains("<th scope=\"row\">reverse <small>minus"), page);
    assertTrue(page.contains("<code>garrison redteam --experiment logreg "), page);
    assertTrue(Files.size(report("redteam.png")) > 0);
    assertTrue(
        printed()
            .matches(
                "(?s)The mean accuracy of median .*\nattack +mean +sd .*\nresult: worst-attack=.* runs=6/6 .*"));
    assertTrue(said().contains("attacks: 3, seeds: 2, runs: 6, processes: 1\n"), said());
    assertTrue(said().contains("\n6/6  nan, seed 6: 0."), said());
  }

  @Test
  @Tag("process")
  @Tag("long")
  void severalProcessesFindWhatOneFinds() throws IOException {
    String team = "--aggregator median --attacks none,optimal-little,label-flip,random --seeds 2 ";
    assertEquals(0, run(team + "--processes 1"), said());
    List<String> alone = results();
    String table = printed();
    assertEquals(0, run(team + "--processes 3 --no-progress --overwrite"), said());
    assertEquals(alone, results());
    assertEquals(table.lines().count(), printed().lines().count());
    // Where there are no fonts, or the machine is busy, that is said too
    assertEquals(
        List.of(),
        said()
            .lines()
            .filter(line -> !line.startsWith("warn: no heat map: ") && !line.contains(" so far"))
            .toList(),
        "nothing but progress was said");
  }

  @Test
  void failsBelowWhatIsRequired() {
    assertEquals(
        1, run("--aggregator average --attacks nan,zero --require 0.3 --processes 1"), said());
    assertTrue(printed().contains("(diverged) "), printed());
    assertTrue(printed().contains("worst-attack=nan worst-acc=0.0000"), printed());
    assertTrue(said().endsWith("below --require 0.3000: nan 0.0000\n"), said());
  }

  @Test
  void aSignalLeavesTheReportOfWhatIsDone() throws IOException {
    // Asks when the first run is over: the average diverges under nan at once, and there is no end
    // of zero.
    System.setErr(
        new PrintStream(System.err, true, UTF_8) {
          @Override
          public PrintStream printf(Locale locale, String format, Object... values) {
            super.printf(locale, format, values);
            if (said().contains("1/4  nan, seed 1: diverged")) {
              stop.ask();
            }
            return this;
          }
        });
    assertEquals(
        130,
        run(
            "--aggregator average --attacks nan,zero --seeds 2 --processes 1 --require 0.3"
                + " --max-step 1000000000"),
        said());
    assertEquals(
        List.of("attack,seed,final,best,diverged,skipped", "nan,1,0.0,0.0,1,0"), results());
    assertTrue(printed().contains("1 of 2 seeds"), printed());
    assertTrue(printed().contains(" worst "), printed());
    assertTrue(printed().contains(" runs=1/4 "), printed());
    assertTrue(said().endsWith("1 of 4 runs are done; the report has these\n"), said());
  }

  @Test
  void goesOnWhereItWasKilled() throws IOException {
    String team = "--aggregator median --processes 1 --attacks none,reverse,random --seeds 2";
    assertEquals(0, run(team), said());
    String table = printed();
    List<String> all = results();

    // What is there after SIGKILL: the runs that were over, and perhaps a part of a line
    List<String> csv = Files.readAllLines(report("redteam.csv"));
    String half = csv.get(3).substring(0, 6);
    Files.writeString(
        report("redteam.csv"), String.join("\n", csv.get(0), csv.get(1), csv.get(2), half));
    Files.delete(report("redteam-attacks.csv"));
    assertEquals(0, run(team), said());
    assertTrue(said().contains("2 runs are there already; resuming with the others\n"), said());
    assertFalse(said().contains("none, seed"), said());
    assertEquals(all, results());
    assertEquals(table, printed());
    assertEquals(4, Files.readAllLines(report("redteam-attacks.csv")).size());
  }

  @Test
  void theSameCommandIsDoneAtOnceAndMoreSeedsAreAddedToWhatIsThere() throws IOException {
    String team = "--aggregator median --processes 1 --attacks none,zero";
    assertEquals(0, run(team), said());
    List<String> first = results();

    assertEquals(1, run(team + " --require 1"), said());
    assertTrue(
        said().startsWith("all 2 runs are there already; --overwrite makes them again\n"), said());
    assertEquals(first, results());

    assertEquals(0, run(team + " --seeds 2"), said());
    assertTrue(said().contains("\n3/4  "), said());
    assertTrue(results().containsAll(first), results().toString());

    assertEquals(0, run(team + " --seeds 2 --overwrite"), said());
    assertTrue(said().contains("\n1/4  none, seed 1: "), said());
  }

  @Test
  void keepsTheResultsOfAnotherRedTeamInASubfolder() throws IOException {
    String zero = "--processes 1 --attacks zero --aggregator ";
    assertEquals(0, run(zero + "median"), said());
    String before = Files.readString(report("redteam.csv"));

    assertEquals(2, run(zero + "bulyan"));
    assertEquals(before, Files.readString(report("redteam.csv")));

    assertEquals(0, run(zero + "krum --max-step 10"), said());
    assertTrue(
        said().contains("made: --aggregator, --max-step; keeping them in " + report("earlier-1")),
        said());
    assertEquals(before, Files.readString(report("earlier-1/redteam.csv")));
    assertNotEquals(before, Files.readString(report("redteam.csv")));

    assertEquals(0, run(zero + "median --overwrite"), said());
    assertFalse(Files.exists(report("earlier-2")));
  }

  @Test
  void fewerAttacksReuseTheirRunsAndKeepTheOthers() throws IOException {
    String team = "--processes 1 --aggregator median --attacks zero";
    assertEquals(0, run(team + ",nan"), said());
    String before = Files.readString(report("redteam.csv"));
    for (int repetition = 0; repetition < 2; repetition++) {
      assertEquals(0, run(team), said());
      assertTrue(said().contains("all 1 runs are there already"), said());
    }
    assertEquals(2, results().size());
    assertEquals(before, Files.readString(report("earlier-1/redteam.csv")));
    assertFalse(Files.exists(report("earlier-2")));
  }

  @Test
  void aPluginThatWasBuiltAnewRunsAgain() throws IOException {
    Path plugin = OwnAttack.compile(folder);
    String team = "--aggregator median --attacks zero --processes 1 --plugins " + plugin;
    assertEquals(0, run(team), said());
    Files.writeString(plugin.resolve("note"), "changed");
    assertEquals(0, run(team), said());
    assertFalse(said().contains("the results there"), said());
    assertTrue(said().contains("were made: the plugins' code; keeping them in "), said());
    assertTrue(said().contains("\n1/1  zero, seed 1: "), said());
  }

  @Test
  void aSignalBeforeTheFirstRunIsDoneLeavesNothing() {
    stop.ask();
    assertEquals(130, run("--aggregator median --attacks nan"));
    assertEquals("no run was done; nothing is written\n", said());
    assertFalse(Files.exists(report("")));
  }

  @Test
  void refusesAllThatCannotRunAtOnceBeforeAnythingStarts() {
    assertEquals(2, run("--aggregator bulyan --attacks none,littel,nan"));
    assertTrue(said().startsWith("error: --aggregator: bulyan: needs n >= 4f + 3, got n=7, f=2\n"));
    assertTrue(
        said().contains("\nerror: --attacks: unknown attack \"littel\"; did you mean \"little\"?"),
        said());
    assertEquals(2, said().lines().count(), said());
    assertFalse(Files.exists(report("")));

    assertEquals(2, run("--aggregator median --attacks revers,little,q:1,little,sign:0"));
    assertTrue(said().contains("unknown attack \"revers\"; did you mean \"reverse\"?"), said());
    assertTrue(said().contains("error: --attacks: little: unknown argument \"q\""), said());
    assertTrue(said().contains("error: --attacks: little: sign is -1 or 1, got 0"), said());
    assertFalse(Files.exists(report("")));
  }

  @Test
  void refusesAReportFolderThatCannotBe() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "");
    assertEquals(2, run("--aggregator median --attacks nan --report-dir " + file.resolve("deep")));
    assertEquals(
        "error: --report-dir " + file.resolve("deep") + ": " + file + " is not a folder\n", said());
  }

  @Test
  void knowsTheUsersAttacks() throws IOException {
    String own = " --plugins " + OwnAttack.compile(folder);
    assertEquals(0, run("--aggregator median --attacks own,zero --processes 1" + own), said());
    List<String> csv = results();
    assertEquals(csv.get(1).replace("own", "zero"), csv.get(2), "the same rows, the same accuracy");
  }

  @Test
  @Tag("process")
  @Tag("long")
  void aBugInARunNamesTheRunAndKeepsTheOthers() throws IOException {
    String own = " --plugins " + OwnAttack.compile(folder);
    for (String processes : List.of("1", "2")) {
      assertEquals(
          1,
          run("--aggregator median --attacks zero,own,does:throw --processes " + processes + own));
      assertTrue(said().contains("\tat org.example.Own.forge(Own.java:"), said());
      assertTrue(said().endsWith("error: own,does:throw, seed 1: boom\n"), said());
    }
  }

  @Test
  @Tag("process")
  void memoryThatRunsOutInARunNamesTheRunAndTheRemedy() throws IOException {
    String own = " --plugins " + OwnAttack.compile(folder);
    for (String processes : List.of("1", "2")) {
      assertEquals(
          1,
          run(
              "--aggregator median --attacks zero,own,does:exhaust --processes "
                  + processes
                  + own));
      String last = said().strip().lines().reduce((before, line) -> line).orElseThrow();
      assertTrue(
          last.startsWith("error: own,does:exhaust, seed 1: memory ran out: the Java heap"), last);
    }
  }

  @Test
  @Tag("process")
  void aProcessThatDiesNamesTheRun() throws IOException {
    String own = " --plugins " + OwnAttack.compile(folder);
    assertEquals(
        1, run("--aggregator median --attacks none,own,does:halt --processes 2" + own), said());
    assertTrue(
        said()
            .endsWith(
                "error: own,does:halt, seed 1: the process that made it ended with status 7\n"),
        said());
  }

  @Test
  @Tag("process")
  @Tag("long")
  void whatAPluginPrintsIsNotTakenForAReply() throws IOException {
    String own = " --plugins " + OwnAttack.compile(folder);
    assertEquals(
        0, run("--aggregator median --attacks zero,own,does:print --processes 2" + own), said());
    assertTrue(said().contains("own,does:print, seed 1: garrison-reply {\n"), said());
    List<String> csv = results();
    assertEquals(csv.get(1).replace("\"own,does:print\"", ""), csv.get(2).replace("zero", ""));
  }

  @Test
  void trustedWorkersNeverAttack() {
    assertEquals(2, run("--aggregator monna --attacks none,nan"));
    assertTrue(said().contains("declare one, like --trusted-workers 0"), said());

    // Were the trusted one drawn, every step would be skipped and nothing learned
    String nan = "--attacks nan --seeds 4 --require 0.7 --aggregator monna --trusted-workers 3";
    assertEquals(0, run(nan + " --processes 1"), printed() + said());
  }

  @Test
  void helpIsForTheRedTeam() {
    assertEquals(0, RedTeam.run(stop, "--help"));
    assertTrue(printed().startsWith("usage: garrison redteam "), printed());
    assertEquals(2, RedTeam.run(stop, "--sedes", "3"));
    assertEquals("error: unknown option --sedes; did you mean --seeds?\n", said());
  }

  @Test
  void aLineIsShownOnceWithTheRunThatPrintedItFirst() throws IOException {
    String own = " --plugins " + OwnAttack.compile(folder);
    PrintStream real = System.err;
    assertEquals(
        0,
        run("--aggregator median --attacks zero,own,does:print --seeds 2 --processes 1" + own),
        said());
    assertEquals(
        List.of("own,does:print, seed 1: garrison-reply {"),
        said().lines().filter(line -> line.endsWith(": garrison-reply {")).toList());
    assertEquals(real, System.err);
    assertFalse(Files.exists(report(".runs")));
  }

  @Test
  @Tag("process")
  @Tag("long")
  void anotherMachineFindsWhatThisOneFinds() throws Exception {
    String team = "--aggregator median --attacks none,little --max-step 20 --processes 1";
    assertEquals(0, run(team), said());
    List<String> here = results();
    Path sweep = folder.resolve("bin/sweep");
    Durable.write(
        sweep,
        "#!/bin/sh\nexec " + ShellWords.join(OwnJvm.brief(Sweep.class).command()) + " \"$@\"\n");
    assertTrue(sweep.toFile().setExecutable(true));
    List<String> words = new ArrayList<>(Splitter.on(' ').splitToList(DEFENCE + team));
    // Stands in for ssh: drops the host's name, and runs the command here
    words.addAll(
        List.of(
            "--on=ssh:localhost",
            "--submit=sh -c 'eval \"$1\"'",
            "--overwrite",
            "--report-dir=" + report("")));
    Outcome outcome =
        Outcome.of(
            OwnJvm.with(
                List.of("-Dgarrison.home=" + folder), RedTeam.class, words.toArray(String[]::new)));
    assertEquals(0, outcome.status(), outcome.err());
    assertEquals(here, results());
  }
}
