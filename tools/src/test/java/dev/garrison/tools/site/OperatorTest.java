package dev.garrison.tools.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.results.records.RunStatus;
import dev.garrison.runner.Main;
import dev.garrison.runner.training.TrainedModel;
import dev.garrison.sites.federation.Invitation;
import dev.garrison.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OperatorTest extends SiteCommands {
  private void assertSite(int status, String part, String command) throws InterruptedException {
    int found = site(command);
    String said = printed.out() + printed.err();
    assertEquals(status, found, said);
    assertTrue(said.contains(part), said);
  }

  private String[] server(String options) {
    return words(
        training("--model logistic --aggregator average " + options + served())
            .replace("workers 3", "workers 1")
            .replace("sites 3", "sites 1"));
  }

  private void trainWithA(String data, String options) throws Exception {
    Future<Integer> server = threads.submit(() -> Main.run(stop, server(options)));
    assertComplete(List.of(join("a", data), server));
  }

  private RunStatus status() throws IOException {
    return RunStatus.read(dir.resolve("real")).orElseThrow();
  }

  @Test
  void severalSitesAreInvitedAtOnceOrNoneIs() throws Exception {
    String rest = " --federation @fed --address 127.0.0.1:" + port + " --out @mail";
    assertSite(2, "given twice", "invite d e d" + rest);
    assertSite(2, "is not a site's name", "invite d ../e" + rest);
    assertFalse(Files.exists(dir.resolve("mail")));
    assertSite(0, "invited e", "invite d e" + rest);
    assertEquals("d", Invitation.read(dir.resolve("mail/d.invite")).name());
    assertSite(0, "\ne  ", "list --federation @fed");
  }

  @Test
  @Tag("gate")
  void aSiteInOtherUnitsIsNamedAndThenTrainsAndPredictsThroughItsMapping() throws Exception {
    Files.writeString(
        dir.resolve("days.csv"),
        Files.readString(dir.resolve("a.csv")).replaceAll("([1-9]\\d*),", "$1000,"));
    for (String name : List.of("days", "b", "c")) {
      assertSite(
          0, "wrote", "summary --data csv,file:@%s.csv,label:ill --out @%1$s.json".formatted(name));
    }
    assertSite(2, "other content", "merge @b.json @c.json --f 0 --out @b.json");
    assertSite(2, "given twice", "merge @b.json @b.json --f 0 --out @schema.json");
    assertSite(
        0, "a.csv counts as one of the f", "merge @a.csv @b.json @c.json --f 1 --out @schema.json");
    assertSite(0, "far off the scale", "merge @days.json @b.json @c.json --f 1 --out @schema.json");

    Future<Integer> server =
        threads.submit(() -> Main.run(stop, server("--until-step 2 --record-proposals 1")));
    assertSite(2, "column x: is far off", joining("a", "csv,file:@days.csv --min-rows 2"));
    Files.writeString(dir.resolve("map.json"), "{columns: {x: {divide: 1000}}}");
    assertComplete(List.of(join("a", "csv,file:@days.csv,mapping:@map.json"), server));
    assertEquals(RunStatus.State.COMPLETE, status().state());
    assertEquals(predictions("real", "a.csv"), predictions("a-home/model", "days.csv"));
    assertEquals(
        "rw-------",
        PosixFilePermissions.toString(
            Files.getPosixFilePermissions(dir.resolve("real/proposals/step-1.gz"))));
  }

  @Test
  @Tag("gate")
  void aSiteWithoutLimitsStopsAtAFarOffColumnUntilItIsAccepted() throws Exception {
    Files.writeString(
        dir.resolve("days.csv"),
        Files.readString(dir.resolve("a.csv")).replaceAll("([1-9]\\d*),", "$1000,"));
    Future<Integer> server = threads.submit(() -> Main.run(stop, server("--until-step 2")));
    assertSite(2, "mapping:FILE, or add accept:x", joining("a", "csv,file:@days.csv"));
    assertComplete(List.of(join("a", "csv,file:@days.csv,accept:x"), server));
  }

  @Test
  @Tag("gate")
  void aMembersOwnFilesInTheHomeMatterOnlyOnceALimitIsSet() throws Exception {
    Path home =
        Files.createDirectory(
            dir.resolve("a-home"),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    Files.writeString(home.resolve("limits.json"), "{\"name\": \"zurich\"}");
    Files.writeString(home.resolve("privacy.json"), "our notes");
    assertSite(2, "your own file limits.json", joining("a", "csv,file:@a.csv --min-rows 2"));
    Future<Integer> server = threads.submit(() -> Main.run(stop, server("--until-step 1")));
    assertComplete(List.of(join("a", "csv,file:@a.csv"), server));
    assertEquals("our notes", Files.readString(home.resolve("privacy.json")));
  }

  private String predictions(String model, String table) throws IOException {
    try (TrainedModel loaded = TrainedModel.load(dir.resolve(model))) {
      StringBuilder text = new StringBuilder();
      loaded.writeCsv(dir.resolve(table), "", text);
      return text.toString();
    }
  }

  @Test
  void aServerThatGivesUpSaysWhyInItsStatus() throws Exception {
    assertEquals(
        1,
        Main.run(
            stop,
            words(
                training("--model logistic --aggregator average" + served().replace("2m", "1s")))));
    assertEquals(RunStatus.State.FAILED, status().state());
    assertTrue(status().reason().contains("waiting for a, b, c"), status()::text);
  }

  @Test
  @Tag("gate")
  void aSiteReturnsAfterARestoreAndAfterAChangeOfAddress() throws Exception {
    Path members = dir.resolve("fed/members.json");
    String backup = Files.readString(members);
    trainWithA(TABLE, "--until-step 1");
    String enrolled = Files.readString(members);
    assertNotEquals(backup, enrolled);
    Files.writeString(members, backup);
    trainWithA(TABLE, "--until-step 2");
    assertEquals(enrolled, Files.readString(members), "the same key is enrolled again");

    Path invitation = dir.resolve("a.invite");
    String old = "127.0.0.1:" + port;
    port = FreePorts.take(1)[0];
    Files.writeString(invitation, Files.readString(invitation).replace(old, "localhost:" + port));
    Future<Integer> server = threads.submit(() -> Main.run(stop, server("--until-step 3")));
    assertSite(2, "already used", joining("a", TABLE).replace("a-home", "other-home"));
    assertComplete(List.of(join("a", TABLE), server));

    // Inviting again after a restore voids the spent invitation, and the home stays good
    Files.writeString(members, backup);
    Files.copy(invitation, dir.resolve("spent.invite"));
    assertSite(
        0, "invited a", "invite a --federation @fed --out @a.invite --address 127.0.0.1:" + port);
    server = threads.submit(() -> Main.run(stop, server("--until-step 4")));
    assertSite(2, "unknown here", joining("spent", "csv,file:@a.csv"));
    assertComplete(List.of(join("a", TABLE), server));
    assertEquals(4, metrics("real").size());
  }

  @Test
  void aSiteDoesNotAppendItsLogToItsTable() throws Exception {
    String table = Files.readString(dir.resolve("a.csv"));
    Path home = Files.createDirectory(dir.resolve("a-home"));
    Files.createLink(home.resolve("log.jsonl"), dir.resolve("a.csv"));
    assertSite(2, "and would replace it", joining("a", TABLE) + " --max-wait 1");
    assertEquals(table, Files.readString(dir.resolve("a.csv")));
  }

  @Test
  void aMergeDoesNotReplaceASchemaThatItReadsAsASummary() throws Exception {
    String schema = Files.readString(dir.resolve("schema.json"));
    assertSite(
        2,
        "this command reads that file",
        "merge @schema.json @b.json @c.json --f 1 --out @schema.json");
    assertEquals(schema, Files.readString(dir.resolve("schema.json")));
  }
}
