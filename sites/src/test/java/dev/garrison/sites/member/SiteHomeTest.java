package dev.garrison.sites.member;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.TestRuns;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.sites.federation.Federation;
import dev.garrison.sites.federation.Invitation;
import dev.garrison.sites.member.SiteLimits.Limit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SiteHomeTest {

  @TempDir private Path folder;
  private Federation federation;
  private Invitation invitation;
  private Path dir;
  private Path file;
  private SiteHome home;

  @BeforeEach
  void enrol() throws IOException {
    federation = Federation.create(folder.resolve("federation"), Clock.systemUTC());
    invitation = invite("zurich");
    dir = folder.resolve("home");
    file = dir.resolve(SiteHome.FILE);
    home = new SiteHome(dir, invitation);
    home.accept(certificate(home));
  }

  @ParameterizedTest
  @ValueSource(strings = {"private-key", "public-key", "certificate"})
  void damagedCredentialsAreNotReplaced(String key) throws IOException {
    JsonObject json = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
    json.addProperty(key, "?");
    Files.writeString(file, json.toString());
    assertRefused(
        "is damaged (its keys are unusable); restore it", () -> new SiteHome(dir, invitation));
    assertEquals(json.toString(), Files.readString(file));
  }

  @Test
  void theCertificateOfAnotherSiteIsNotStored() throws IOException {
    Credentials own = home.credentials().orElseThrow();
    String other = certificate(new SiteHome(folder.resolve("other"), invite("bern")));
    assertRefused("not this site's", () -> home.accept(other));
    assertEquals(Optional.of(own), home.credentials());
    assertEquals(Optional.of(own), new SiteHome(dir, invitation).credentials());
  }

  @Test
  void aNewInvitationKeepsTheKeyAndTheBudgetButNotTheCertificate() throws IOException {
    home.markBudget();
    SiteHome again = new SiteHome(dir, invite("bern"));
    assertEquals(home.request().getPublicKey(), again.request().getPublicKey());
    assertTrue(again.hasBudget());
    assertEquals(Optional.empty(), again.credentials());
  }

  @Test
  void theHomeOfAPythonSiteKeepsItsBudgetWhenItGetsAKey() throws IOException {
    Files.writeString(file, "{\"format\": 2, \"privacy-budget\": true}");
    SiteHome first = new SiteHome(dir, invitation);
    SiteHome second = new SiteHome(dir, invitation);
    assertEquals(first.request(), second.request());
    assertTrue(second.hasBudget());
  }

  @Test
  void aLedgerCountsBeforeTheHomeIsMarked() throws IOException {
    assertFalse(home.hasBudget());
    home.folder().writeText("privacy.json", "{\"format\": 1, \"checksum\": 0}");
    assertTrue(home.hasBudget());
  }

  @Test
  void sealingKeepsTheKeyOfAPythonSite() throws IOException {
    Path keys = Files.createDirectory(dir.resolve("v1-0123456789abcdef"));
    Files.writeString(keys.resolve("key.pem"), "key");
    home.excludeOlderReleases();
    home.excludeOlderReleases();
    assertTrue(Files.isRegularFile(keys));
    assertEquals("key", Files.readString(dir.resolve("v2-0123456789abcdef/key.pem")));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1001, 3_600_000})
  void theAnswerTimeIsStoredToTheMillisecond(int millis) throws IOException {
    SiteLimits.NONE.with(Limit.ANSWER_TIME, millis).write(home.folder());
    assertEquals(millis, SiteLimits.read(home.folder()).get(Limit.ANSWER_TIME));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "3600.001", "1e30"})
  void aStoredAnswerTimeOutOfRangeIsRefused(String seconds) throws IOException {
    home.folder().writeText("limits.json", "{\"format\": 1, \"answer-time\": " + seconds + "}");
    assertRefused("0 to 3600 seconds", () -> SiteLimits.read(home.folder()));
  }

  @Test
  void aStoredSwitchCountsOnlyIfItIsTrue() throws IOException {
    home.folder()
        .writeText("limits.json", "{\"format\": 1, \"approve\": true, \"evaluate-only\": false}");
    assertEquals("--approve", SiteLimits.read(home.folder()).toString());
  }

  @Test
  void aForeignFileOfLimitsIsIgnoredOnlyUntilTheHomeIsSealed() throws IOException {
    home.folder().writeText("limits.json", "mine");
    assertEquals("none", SiteLimits.read(home.folder()).toString());
    home.excludeOlderReleases();
    assertRefused("limits.json", () -> SiteLimits.read(home.folder()));
  }

  @Test
  void onlyTheWaitingTaskIsApprovedHoweverOftenItIsOffered() throws IOException {
    Approvals approvals = new Approvals(dir);
    String id = "a".repeat(32);
    approvals.submit(id, "task", "{}");
    approvals.submit(id, "task", "{}");
    assertFalse(approvals.isApproved(id));
    approvals.approve(id);
    approvals.approve(id);
    assertTrue(approvals.isApproved(id));
    assertRefused("no task", () -> approvals.approve("b".repeat(32)));
    assertRefused("no task", () -> approvals.approve("../tasks/" + id));
  }

  @Test
  void anApprovalOutlastsANewFormatNumberButNoOtherSchema() throws IOException {
    String schema = Schema.of(new DataShape(ImmutableList.of(2), 4)).toJson();
    Approvals approvals = new Approvals(dir);
    String stored = offer(StoredFormat.marked(schema, 1)).id();
    approvals.submit(stored, "task", "{}");
    approvals.approve(stored);

    OfferedTask other = offer(Schema.of(new DataShape(ImmutableList.of(3), 4)).toJson());
    approvals.carryOver(other);
    assertFalse(approvals.isApproved(other.id()));
    approvals.carryOver(offer(schema));
    assertTrue(approvals.isApproved(offer(schema).id()));
    assertFalse(approvals.isApproved(stored));
  }

  /** A task's identifier depends only on its message and its files. */
  private static OfferedTask offer(String schema) {
    Task task = Task.newBuilder().setSchemaLength(schema.length()).build();
    return new OfferedTask(task, ByteString.copyFromUtf8(schema + "graph"), null, null);
  }

  @Test
  void earlierModelsAreKeptAndAModelOfAnotherSizeIsRefused() throws IOException {
    Path table =
        Files.writeString(
            folder.resolve("rows.csv"), "a,b,ill\n1,2,yes\n2,1,no\n3,5,yes\n4,1,no\n5,9,yes\n");
    PluginSpec data =
        PluginSpec.parse("csv,label:ill,model:logistic").set("file", table.toString());
    Experiment experiment = Experiment.create(TestRuns.registry(), data, new Seed(0));
    Task.Builder task = Task.newBuilder().setDimension(6).setWorkerThreads(1);
    DataVersion version = DataVersion.of(experiment);
    HomeModels models = new HomeModels(dir);
    float[] values = {1, 2, 3, 4, 5, 6};
    for (int step = 1; step <= 3; step++) {
      models.saveJoint(
          new StoredTask(task.build(), ByteString.EMPTY, step, data, version),
          experiment,
          new ModelValues(step, values, new float[0]),
          Optional.empty(),
          Optional.empty());
    }
    assertEquals(1, new HomeModels(dir.resolve("earlier/1")).task().step());
    assertEquals(2, new HomeModels(dir.resolve("earlier/2")).task().step());
    assertArrayEquals(values, HomeModels.values(models.joint(), models.task()).parameters());
    StoredTask other =
        new StoredTask(task.setDimension(5).build(), ByteString.EMPTY, 3, data, version);
    assertRefused(
        "is not the model that the site saved", () -> HomeModels.values(models.joint(), other));
  }

  @Test
  void onlyAHomeWithLimitsNeedsAFileLock() throws IOException {
    Files.createDirectory(dir.resolve("running"));
    HomeFiles.lock(home.folder(), false).close();
    assertRefused("limits need a file lock", () -> HomeFiles.lock(home.folder(), true));
  }

  private Invitation invite(String name) throws IOException {
    return federation.invite(name, HostAndPort.fromParts("127.0.0.1", 7443), Duration.ofDays(1));
  }

  private String certificate(SiteHome site) throws IOException {
    return federation.enrol(site.request().getToken(), site.request().getPublicKey().toByteArray());
  }

  private static void assertRefused(String reason, Executable action) {
    String message = assertThrows(UserException.class, action).getMessage();
    assertTrue(message.contains(reason), message);
  }
}
