package dev.garrison.sites.member;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.update.Privacy;
import dev.garrison.cluster.update.StageMessages;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.privacy.PrivacyBudget;
import dev.garrison.sites.federation.Invitation;
import dev.garrison.sites.server.TestFederation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** One real site with 40 training and 5 test rows, and a mock server. */
abstract class MemberFixture {
  static final PrivacyBudget BUDGET = PrivacyBudget.parse("epsilon:3,delta:1e-5");
  static final double RATE = 0.5;

  TestFederation sites;
  MockServer server;
  Invitation invitation;
  Path home;
  Path table;
  PluginSpec data;
  String schema;

  @BeforeEach
  void start(@TempDir Path dir) throws IOException {
    sites = new TestFederation(dir);
    server = new MockServer(sites);
    invitation = sites.invite("site");
    home = dir.resolve("home");
    table = dir.resolve("mine.csv");
    writeRows(40);
    Path tests = Files.writeString(dir.resolve("tests.csv"), TestFederation.TABLE);
    data = PluginSpec.of("csv").set("file", table.toString()).set("test-file", tests.toString());
    schema = sites.experiment.schema().toJson();
  }

  @AfterEach
  void stop() throws IOException {
    sites.close();
  }

  /** The first 20 patients are healthy, and the others ill. */
  void writeRows(int count) throws IOException {
    Files.writeString(
        table,
        IntStream.range(0, count)
            .mapToObj(i -> i % 6 + "," + i % 7 + (i < 20 ? ",no\n" : ",yes\n"))
            .collect(Collectors.joining("", "a,b,ill\n", "")));
  }

  Future<Boolean> join(MemberOptions options) throws IOException {
    return sites.join(invitation, "home", data, options);
  }

  /** Joins with only what the home remembers. */
  Future<Boolean> join() throws IOException {
    return join(MemberOptions.DEFAULTS);
  }

  MockServer.Call offer(Task.Builder task) throws InterruptedException {
    return server.offer(task, schema);
  }

  static Task.Builder task(int run) {
    return task(run, 0, "float32");
  }

  static Task.Builder task(int run, float momentum, String codec) {
    Task.Builder task = Task.newBuilder();
    StageMessages.write(UpdateSpec.of(0, momentum, PluginSpec.parse(codec)), task);
    return task.setProtocol(2)
        .setRun("%032x".formatted(run))
        .setSeats(3)
        .setDimension(TestFederation.D)
        .setModel("jvm-logistic")
        .setBatchSize(32)
        .setEvalBatchSize(8)
        .setWorkerThreads(1);
  }

  static Task.Builder privateTask(int run, double noise) {
    Task.Builder task = task(run);
    StageMessages.write(
        StageMessages.read(task.build()).with(new Privacy(RATE, noise, 1, 20)), task);
    return task;
  }

  /** Asserts that the site refuses a task, and that both ends learn why. */
  void assertBothTold(String reason, Future<Boolean> site, Task.Builder task)
      throws InterruptedException {
    String told = offer(task).next().toString();
    assertTrue(told.contains(reason), told);
    TestFederation.assertRefused(reason, site);
  }

  void assertShown(String text) {
    assertTrue(sites.notices.toString().contains(text), sites.notices::toString);
  }

  String pending() throws IOException {
    return Iterables.getOnlyElement(new Approvals(home).pending().keySet());
  }
}
