package dev.garrison.tools.plot;

import static dev.garrison.tools.plot.PlotProgram.plot;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.notes.AttackNotes;
import dev.garrison.testing.NeedsFonts;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Figures of any runs beside each other. */
@NeedsFonts
class RunsPlotTest {
  @TempDir private Path folder;

  private String svg(String out) throws IOException {
    return Files.readString(folder.resolve(out));
  }

  @Test
  void drawsTheRunnersOwnFolders() throws IOException {
    List<String> dirs = new ArrayList<>();
    for (int run = 0; run < 3; run++) {
      Path dir = Files.createDirectories(folder.resolve("run" + run));
      Files.writeString(
          dir.resolve("eval"),
          "1.000\t0\ttop1-X-acc:0.1\tloss:2.5\n2.000\t10\ttop1-X-acc:0.%d\tloss:0.5\n"
              .formatted(5 + run));
      dirs.add(dir.toString());
    }
    Outcome outcome =
        plot("runs " + String.join(" ", dirs) + " --out " + folder.resolve("r") + " --title three");
    assertEquals(0, outcome.status(), outcome.err());
    String svg = svg("r.svg");
    assertTrue(svg.contains(">run0<") && svg.contains(">run2<"), svg);
    assertTrue(svg.contains(">Test accuracy (%)<") && svg.contains(">three<"), svg);
    assertFalse(svg.contains("Training loss"), "there is none");
    Outcome alone = plot(dirs.get(1) + " --out " + folder.resolve("one.svg"));
    assertEquals(0, alone.status(), alone.err());
    assertTrue(svg("one.svg").contains(">Test accuracy (%)<"));
    Outcome labelled =
        plot(
            "runs %s --labels krum,median,average --out %s/s.svg"
                .formatted(String.join(" ", dirs), folder));
    assertEquals(0, labelled.status(), labelled.err());
    assertTrue(svg("s.svg").contains(">median<"));
  }

  /** A run's folder as bin/runner leaves it; a loss that is no number ends it. */
  private Path run(String aggregator, int seed, double... losses) throws IOException {
    Path dir = Files.createDirectories(folder.resolve(aggregator + seed));
    StringBuilder eval = new StringBuilder();
    for (int i = 0; i < losses.length; i++) {
      eval.append("1.000\t%d\ttop1-X-acc:0.%d\tloss:%s\n".formatted(10 * i, i + 1, losses[i]));
    }
    Files.writeString(dir.resolve("eval"), eval);
    Files.writeString(
        dir.resolve("run.json"),
        """
        {"identity": {"experiment": {"name": "digits", "args": {"model": "mlp", "seed": null}},
          "aggregator": {"name": "%s", "args": {}}, "pre-aggregators": [], "nb-workers": 11,
          "nb-decl-byz-workers": 2, "byzantine-ids": [%d, 9], "attack": {"name": "little",
          "args": {"z": "1.5"}}, "seed": %d}}
        """
            .formatted(aggregator, seed, seed));
    return dir;
  }

  @Test
  void drawsAnyRecordedScoreAndKeepsRunsWithoutAnAttackerApart() throws IOException {
    List<Path> runs = List.of(run("own", 1, 2, 1), run("own", 2, 2, 1));
    for (Path run : runs) {
      Path eval = run.resolve("eval");
      Files.writeString(
          eval, Files.readString(eval).replace("\n", "\tattack-success:0.5\tdice:70\n"));
    }
    new AttackNotes(List.of(AttackNotes.NEVER_ACTED), List.of(), "").write(runs.get(1));
    String command =
        "runs %s %s --out %s/a.svg --metrics ".formatted(runs.get(0), runs.get(1), folder);
    Outcome outcome = plot(command + "attack-success,dice");
    assertEquals(0, outcome.status(), outcome.err());
    String svg = svg("a.svg");
    assertTrue(svg.contains(">attack-success (%)<") && svg.contains(">dice<"), svg);
    assertTrue(svg.contains(">own<") && svg.contains(">own (no attacker acted)<"), svg);
    assertFalse(svg.contains("accuracy"), svg);
    for (String absent : List.of("auc", "training-loss")) {
      Outcome refused = plot(command + "acc," + absent);
      assertEquals(2, refused.status());
      assertTrue(refused.err().contains("acc, loss, attack-success, dice"), refused.err());
    }
  }

  @Test
  void drawsANoteOfHonestAndByzantineWorkersForAPaper() throws IOException {
    Path run = run("own", 1, 2, 1);
    Files.writeString(
        run.resolve("plugin-notes.csv"), "1,trust,0,0,70\n1,trust,1,1,-70\n2,trust,0,0,NaN\n");
    Outcome outcome =
        plot("runs %s --metrics note:trust --width 8cm --out %s/n".formatted(run, folder));
    assertEquals(0, outcome.status(), outcome.err());
    String svg = svg("n.svg");
    assertTrue(
        svg.contains(">own, honest<")
            && svg.contains(">own, Byzantine<")
            && svg.matches("(?s).*>-[456]0<.*"),
        svg);
    assertFalse(svg.contains("digits"), "the title");
    assertTrue(outcome.err().startsWith("caption: digits"), outcome.err());
    assertTrue(Files.exists(folder.resolve("n.pdf")));
    assertTrue(
        plot("runs %s --metrics note:rust".formatted(run)).err().contains("notes are trust"));
  }

  @Test
  void runsThatDifferByTheirSeedAloneAreOneCurveWithItsRange() throws IOException {
    Path a = run("krum", 1, 2, 1.5, 1, 0.8, 0.6, 0.5, 0.4, 0.3, 0.2, 0.1);
    Path b = run("krum", 2, 2, 1.6, 1.2, 1, 0.8, 0.6, 0.5, 0.4, 0.3, 0.2);
    Path c = run("median", 1, 2, 1.6, 1.2, 1, 0.8, 0.6, 0.5, 0.4, 0.3, 0.2);
    Outcome outcome = plot("runs %s %s %s --out %s/r.svg".formatted(a, b, c, folder));
    assertEquals(0, outcome.status(), outcome.err());
    String svg = svg("r.svg");
    assertTrue(svg.contains(">krum (2 runs)<") && svg.contains(">median<"), svg);
    assertTrue(svg.contains(">digits, mlp, n=11, f=2, 2 Byzantine, attack little<"), svg);
    assertTrue(svg.contains(">Lines: mean of the runs; bands: their least and greatest value<"));
    assertTrue(svg.contains("opacity=\"0.18\""), "no band");
    Outcome apart = plot("runs %s %s %s --labels a,b,c --out %s/s.svg".formatted(a, b, c, folder));
    assertEquals(0, apart.status(), apart.err());
    assertTrue(svg("s.svg").contains(">a<") && svg("s.svg").contains(">b<"));
    assertFalse(svg("s.svg").contains("runs)"));
  }

  @Test
  void theSameRunTwiceIsNoSecondSeed() throws IOException {
    Path shorter = Files.move(run("krum", 1, 2, 1.5, 1), folder.resolve("shorter"));
    Path longer = run("krum", 1, 2, 1.5, 1, 0.8);
    Path other = run("krum", 2, 2, 1.5, 1, 0.8, 0.6);
    Outcome outcome =
        plot("runs %s %s %s --out %s/r.svg".formatted(shorter, longer, other, folder));
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(svg("r.svg").contains(">krum (2 runs)<"), svg("r.svg"));
    assertTrue(
        svg("r.svg")
            .contains(
                ">The mean \"krum (2 runs)\" ends at step 30, with the shortest of its runs<"),
        svg("r.svg"));
  }

  @Test
  void theSameSeedOnOtherDataIsAnotherRun() throws IOException {
    Path other = Files.move(run("krum", 1, 2, 1.4, 1), folder.resolve("other"));
    Path one = run("krum", 1, 2, 1.5, 1);
    Path json = other.resolve("run.json");
    Files.writeString(
        json, Files.readString(json).replace("\"seed\": 1}", "\"seed\": 1, \"data\": {}}"));
    assertEquals(0, plot("runs %s %s --out %s/r.svg".formatted(one, other, folder)).status());
    assertTrue(svg("r.svg").contains(">krum (2 runs)<"), svg("r.svg"));
  }

  @Test
  void aRunThatDivergedIsSaidToAndDoesNotFlattenTheOthers() throws IOException {
    Path good = run("krum", 1, 2, 1.5, 1, 0.8, 0.6, 0.5, 0.4, 0.3, 0.2, 0.1);
    Path bad = run("average", 1, 2, 1e5, 1e20, Double.NaN);
    Outcome outcome = plot("runs %s %s --out %s/d.svg".formatted(good, bad, folder));
    assertEquals(0, outcome.status(), outcome.err());
    String svg = svg("d.svg");
    assertTrue(svg.contains(">average (diverged at step 30)<"), svg);
    assertTrue(svg.contains(">Losses above 10 are not shown<"), svg);
    assertEquals(
        0, plot("runs %s %s --metrics acc --out %s/a.svg".formatted(good, bad, folder)).status());
    assertFalse(svg("a.svg").contains("Losses above"));
    assertFalse(svg.contains(">100000<"), "an axis for the run that is lost");
  }

  @Test
  void aRunThatBecameAnotherOneIsMarkedWhereAndSaysWhat() throws IOException {
    Path plain = run("krum", 1, 2, 1.5, 1, 0.8, 0.6, 0.5);
    Path changed = run("median", 1, 2, 1.5, 1, 0.8, 0.6, 0.5);
    String words = "runs %s %s --out %s/c.svg".formatted(plain, changed, folder);
    assertEquals(0, plot(words).status());
    String before = svg("c.svg");
    Path json = changed.resolve("run.json");
    Files.writeString(
        json,
        Files.readString(json)
            .replaceFirst(
                "^\\{",
                "{\"changes\": [{\"step\": 20, \"what\": [\"--aggregator: average before, median"
                    + " after\"]}], "));

    assertEquals(0, plot(words).status());

    String svg = svg("c.svg");
    assertTrue(svg.contains(">krum<") && svg.contains(">median, changed at step 20<"), svg);
    assertTrue(svg.contains(" changed after step 20 (dashed line):<"), svg);
    assertTrue(svg.contains(">--aggregator: average before, median after<"), svg);
    // In the panel of accuracies and in that of losses
    String dashes = "stroke-dasharray=\"6,4\"";
    assertEquals(0, before.split(dashes, -1).length - 1, before);
    assertEquals(2, svg.split(dashes, -1).length - 1, svg);
  }

  @Test
  void aLogarithmicAxisIsSaidToBeOne() throws IOException {
    Path run = run("krum", 1, 2, 1, 0.5, 0.2, 0.1, 0.05, 0.02, 0.01, 0.005, 0.002);
    Outcome outcome = plot("runs %s --out %s/l.svg".formatted(run, folder));
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(svg("l.svg").contains(">Test loss (mean per example), log scale<"));
    assertTrue(svg("l.svg").contains(">Test accuracy (%)<"));
  }

  @Test
  void whatNobodySetIsCalledTheDefault() throws IOException {
    Path own = run("krum", 1, 2, 1);
    Path mlp = run("median", 1, 2, 1);
    Path file = own.resolve("run.json");
    Files.writeString(file, Files.readString(file).replace("\"mlp\"", "\"unset\""));
    assertEquals(0, plot("runs %s %s --out %s/r.svg".formatted(own, mlp, folder)).status());
    String svg = svg("r.svg");
    assertTrue(svg.contains(">default model, krum<") && svg.contains(">mlp, median<"), svg);
  }

  @Test
  void aRunJsonOfSomebodyElseIsNamed() throws IOException {
    Path run = run("krum", 1, 2, 1);
    Files.writeString(run.resolve("run.json"), "[1, 2]");
    Outcome outcome = plot("runs " + run);
    assertEquals(2, outcome.status());
    assertEquals(
        "error: %s: damaged, or not a run's; restore it, or name another folder\n"
            .formatted(run.resolve("run.json")),
        outcome.err());
  }

  @Test
  void aFigureReplacesAnEarlierOneButNoRecordThatItDraws() throws IOException {
    String evaluations = "1.000\t0\ttop1-X-acc:0.1\n2.000\t10\ttop1-X-acc:0.5\n";
    Path run = Files.createDirectory(folder.resolve("run"));
    Path kept = Files.writeString(folder.resolve("kept.svg"), evaluations);
    Files.createSymbolicLink(run.resolve("eval"), kept);
    Outcome refused = plot(run + " --out " + folder.resolve("kept"));
    assertEquals(2, refused.status());
    assertTrue(refused.err().contains("this command reads that file"), refused.err());
    assertEquals(evaluations, Files.readString(kept));

    Path earlier = Files.writeString(run.resolve("figure.svg"), "earlier");
    assertEquals(0, plot(run + " --out " + earlier).status());
    assertTrue(Files.readString(earlier).contains("<svg"));
  }
}
