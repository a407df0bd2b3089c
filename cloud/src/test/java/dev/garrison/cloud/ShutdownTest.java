package dev.garrison.cloud;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShutdownTest {
  @TempDir private Path folder;
  private TestCloud cloud;
  private List<FakeMachine> others;

  @BeforeEach
  void open() throws IOException {
    cloud = new TestCloud(folder);
    others =
        List.of(
            cloud.ec2.add(Map.of()),
            cloud.ec2.add(Map.of("Name", "demo master", "garrison:role", "master")),
            cloud.ec2.add(Map.of("garrison:cluster", "demo2")));
    cloud.run("launch");
    cloud.questions.clear();
  }

  @AfterEach
  void close() {
    cloud.close();
  }

  private void assertOnlyOthersRun() {
    for (FakeMachine machine : cloud.ec2.machines()) {
      assertEquals(
          others.contains(machine) ? FakeMachine.RUNNING : FakeMachine.TERMINATED, machine.state);
    }
  }

  @Test
  void endsTheClustersMachinesAndWaits() {
    Outcome outcome = cloud.run("shutdown");
    assertEquals(0, outcome.status(), outcome.err());
    assertEquals("4 machines ended\n", outcome.out());
    assertEquals(List.of("end them for good, with what is on their disks?"), cloud.questions);
    assertOnlyOthersRun();
    assertEquals(1, cloud.ec2.requests("TerminateInstances").size());
  }

  @Test
  void endsNobodyElsesWhereTheCloudKnowsNoFilters() {
    cloud.ec2.ignoreFilters();
    assertEquals("4 machines ended\n", cloud.run("shutdown", "--yes").out());
    assertEquals(List.of(), cloud.questions);
    assertOnlyOthersRun();
  }

  @Test
  void whoSaysNoKeepsThem() {
    cloud.consent = false;
    Outcome outcome = cloud.run("shutdown");
    assertEquals(1, outcome.status());
    assertTrue(outcome.err().endsWith("\nnothing was ended\n"), outcome.err());
    assertEquals(List.of(), cloud.ec2.requests("TerminateInstances"));
  }

  @Test
  void withNothingToEndItSaysWhereItLooked() {
    cloud.run("shutdown");
    assertEquals(new Outcome(0, "no machine of demo in us-west-2\n", ""), cloud.run("shutdown"));
    assertEquals(new Outcome(0, "no machine of demo in us-west-2\n", ""), cloud.run("list"));
  }

  @Test
  void machinesThatAreSlowToEndAreSaidToBe() {
    cloud.hurry();
    Outcome outcome = cloud.run("shutdown");
    assertEquals(1, outcome.status());
    assertTrue(
        outcome
            .err()
            .endsWith("error: 4 machines still ending after 0 min; Amazon goes on with it\n"),
        outcome.err());
  }

  @Test
  void aMachineThatAppearsLateIsEndedToo() {
    cloud.meanwhile = () -> cloud.ec2.add(Map.of("garrison:cluster", "demo"));
    assertEquals("5 machines ended\n", cloud.run("shutdown").out());
    assertOnlyOthersRun();
  }
}
