package dev.garrison.cloud;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LaunchTest {
  private static final String RUN = "RunInstances";

  @TempDir private Path folder;
  private TestCloud cloud;

  @BeforeEach
  void open() throws IOException {
    cloud = new TestCloud(folder);
  }

  @AfterEach
  void close() {
    cloud.close();
  }

  @Test
  void saysWhatItCostsThenAsksThenWaits() {
    Outcome outcome = cloud.run("launch");
    assertEquals(
        new Outcome(
            0,
            "demo is up: 4 machines; \"bin/cloud get_hosts %s\" writes down where\n"
                .formatted(cloud.config),
            """
            demo in us-west-2
            there: 0 masters, 0 workers
            to ask for: 1 master, m5.2xlarge, spot, up to $0.155 an hour each
            to ask for: 3 workers, m5.2xlarge, spot, up to $0.155 an hour each
            warn: Amazon may end a spot master, with its checkpoints; copy them away, or take method reserved
            cost: up to $0.62 an hour; disks and traffic are extra
            0 of 4 machines run, Amazon has checked 0 of them
            4 of 4 machines run, Amazon has checked 0 of them
            4 of 4 machines run, Amazon has checked 4 of them
            """),
        outcome);
    assertEquals(List.of("ask Amazon for that?"), cloud.questions);
  }

  @Test
  void asksForSpotMachinesWithTheClustersTags() throws IOException {
    cloud.with("\"availability_zone\": \"us-west-2c\"", "\"security_group\": \"inside\"");
    assertEquals(0, cloud.run("launch").status());
    Map<String, String> workers = new TreeMap<>(cloud.ec2.requests(RUN).get(0));
    // The SDK's own, new for every request
    assertNotEquals(
        workers.remove("ClientToken"), cloud.ec2.requests(RUN).get(1).get("ClientToken"));
    assertEquals(
        new TreeMap<>(
            Map.ofEntries(
                Map.entry("Action", RUN),
                Map.entry("Version", "2016-11-15"),
                Map.entry("ImageId", "ami-1"),
                Map.entry("InstanceType", "m5.2xlarge"),
                Map.entry("KeyName", "mine"),
                Map.entry("MinCount", "3"),
                Map.entry("MaxCount", "3"),
                Map.entry("Placement.AvailabilityZone", "us-west-2c"),
                Map.entry("SecurityGroup.1", "inside"),
                Map.entry("InstanceMarketOptions.MarketType", "spot"),
                Map.entry("InstanceMarketOptions.SpotOptions.MaxPrice", "0.155"),
                Map.entry("InstanceMarketOptions.SpotOptions.SpotInstanceType", "one-time"),
                Map.entry("TagSpecification.1.ResourceType", "instance"),
                Map.entry("TagSpecification.1.Tag.1.Key", "Name"),
                Map.entry("TagSpecification.1.Tag.1.Value", "demo worker"),
                Map.entry("TagSpecification.1.Tag.2.Key", "garrison:cluster"),
                Map.entry("TagSpecification.1.Tag.2.Value", "demo"),
                Map.entry("TagSpecification.1.Tag.3.Key", "garrison:role"),
                Map.entry("TagSpecification.1.Tag.3.Value", "worker"))),
        workers);
  }

  @Test
  void onDemandMachinesHaveNoBidAndNoInventedPrice() throws IOException {
    cloud.with(
        "\"method\": \"reserved\"",
        "\"worker_type\": \"c5.large\"",
        "\"security_group\": \"sg-1\"");
    Outcome outcome = cloud.run("launch");
    assertTrue(outcome.err().contains("3 workers, c5.large, on demand\n"), outcome.err());
    assertTrue(outcome.err().contains("without effect here: spot_price\n"), outcome.err());
    assertTrue(outcome.err().contains("\ncost: see Amazon's price list, https:"), outcome.err());
    assertFalse(outcome.err().contains("$"), outcome.err());
    for (Map<String, String> request : cloud.ec2.requests(RUN)) {
      assertFalse(request.containsKey("InstanceMarketOptions.MarketType"), request.toString());
      assertEquals("sg-1", request.get("SecurityGroupId.1"));
    }
  }

  @Test
  void asksForNothingTwice() {
    cloud.run("launch");
    cloud.questions.clear();
    Outcome again = cloud.run("launch");
    assertEquals(0, again.status());
    assertTrue(again.out().startsWith("demo is up: 4 machines;"), again.out());
    assertEquals(List.of(), cloud.questions);
    assertEquals(2, cloud.ec2.requests(RUN).size());
  }

  @Test
  void asksForWhatIsMissingOnly() {
    cloud.run("launch");
    List<FakeMachine> first = cloud.ec2.machines();
    first.get(0).state = FakeMachine.TERMINATED;
    first.get(1).state = "stopped";
    Outcome again = cloud.run("launch");
    assertEquals(0, again.status(), again.err());
    assertTrue(
        again
            .err()
            .startsWith(
                """
                demo in us-west-2
                there: 1 master, 1 worker
                to ask for: 2 workers, m5.2xlarge, spot, up to $0.155 an hour each
                cost: up to $0.31 an hour;\
                """),
        again.err());
    assertEquals(6, cloud.ec2.machines().size());
  }

  @Test
  void whoSaysNoPaysNothing() {
    cloud.consent = false;
    Outcome outcome = cloud.run("launch");
    assertEquals(1, outcome.status());
    assertTrue(outcome.err().endsWith("\nnothing was asked for\n"), outcome.err());
    assertEquals(List.of(), cloud.ec2.machines());
  }

  @Test
  void whoSaysYesAtOnceIsNotAsked() {
    assertEquals(0, cloud.run("launch", "--yes").status());
    assertEquals(List.of(), cloud.questions);
  }

  @Test
  @Tag("gate")
  void withoutRoomForTheWorkersNoMasterIsLeftAlone() {
    // Amazon says so with a status that the SDK tries again
    cloud.ec2.refuse(RUN, 500, "InsufficientInstanceCapacity", "We do not have\nso many.");
    Outcome outcome = cloud.run("launch");
    assertEquals(1, outcome.status());
    assertTrue(
        outcome
            .err()
            .endsWith(
                "; disks and traffic are extra\n"
                    + "error: Amazon refuses: We do not have so many. (InsufficientInstanceCapacity);"
                    + " try later, or another type or zone\n"),
        outcome.err());
    List<Map<String, String>> tries = cloud.ec2.requests(RUN);
    assertTrue(tries.size() > 1, "the SDK tried once");
    // So one that did arrive would not count again
    assertEquals(1, Set.copyOf(tries).size());
    assertEquals(List.of(), cloud.ec2.machines());
  }

  @Test
  void aMachineThatEndsMeanwhileIsNamedAndTheOthersCost() {
    cloud.run("launch");
    cloud.ec2.machines().get(0).state = FakeMachine.PENDING;
    cloud.ec2.machines().get(0).ends = "Server.SpotInstanceTermination: outbid";
    Outcome outcome = cloud.run("launch");
    assertEquals(1, outcome.status());
    assertTrue(
        outcome
            .err()
            .endsWith(
                """
                what was asked for runs, and costs, until "bin/cloud shutdown %s"
                error: %s is terminated (Server.SpotInstanceTermination: outbid); the same command asks for others
                """
                    .formatted(cloud.config, cloud.ec2.machines().get(0).id)),
        outcome.err());
  }

  @Test
  void aMachineThatPartOfAmazonDoesNotKnowYetIsWaitedFor() {
    cloud.run("launch");
    cloud.ec2.refuse("DescribeInstanceStatus", 400, "InvalidInstanceID.NotFound", "no i-1");
    cloud.hurry();
    Outcome early = cloud.run("launch");
    assertTrue(early.err().contains("\n4 of 4 machines run, Amazon has checked 0 of them\n"));
    cloud.ec2.permit("DescribeInstanceStatus");
    assertEquals(0, cloud.run("launch").status());
  }

  @Test
  void anAnswerThatIsLostBringsNothingTwice() {
    cloud.ec2.loseAnswers(RUN, 1);
    assertEquals(0, cloud.run("launch").status());
    assertTrue(cloud.ec2.requests(RUN).size() > 2, "nothing was asked again");
    assertEquals(4, cloud.ec2.machines().size());
  }

  @Test
  void withoutAnyAnswerItSaysWhatMayRun() {
    cloud.ec2.loseAnswers(RUN, 100);
    Outcome outcome = cloud.run("launch");
    assertEquals(1, outcome.status());
    assertTrue(
        outcome
            .err()
            .endsWith(
                """
                what was asked for runs, and costs, until "bin/cloud shutdown %s"
                error: EC2 cannot be reached: Unexpected end of file from server; look at the network, and at region
                """
                    .formatted(cloud.config)),
        outcome.err());
    assertEquals(3, cloud.ec2.machines().size());
  }

  @Test
  void waitingHasAnEnd() {
    cloud.hurry();
    Outcome outcome = cloud.run("launch");
    assertEquals(1, outcome.status());
    assertTrue(
        outcome
            .err()
            .endsWith(
                "error: not all were in order after 0 min; the same command goes on waiting\n"),
        outcome.err());
  }

  @Test
  void theMasterAndReplacementsFollowTheFirstMachinesZone() {
    cloud.run("launch");
    cloud.ec2.machines().get(0).state = FakeMachine.TERMINATED;
    cloud.run("launch");
    assertEquals(
        5, cloud.ec2.machines().stream().filter(machine -> machine.zone.equals("zone-0")).count());
  }

  @Test
  void aSubnetIsPassedOnAndNeedsTheGroupsId() throws IOException {
    String subnet = "\"subnet_id\": \"subnet-1\"";
    assertEquals(2, cloud.with(subnet, "\"security_group\": \"inside\"").run("launch").status());
    assertEquals(0, cloud.with(subnet).run("launch").status());
    assertEquals("subnet-1", cloud.ec2.requests(RUN).get(1).get("SubnetId"));
  }

  @Test
  void aMissingSpotRoleIsNamedAndNothingIsWaitedFor() {
    cloud.ec2.refuse(RUN, 403, "AuthFailure.ServiceLinkedRoleCreationNotPermitted", "no");
    assertTrue(cloud.run("launch").err().contains("AWSServiceRoleForEC2Spot"));
    cloud.hurry();
    assertEquals(0, cloud.run("shutdown").status());
  }

  @ParameterizedTest
  @CsvSource({"launch, running", "shutdown, terminated"})
  void theNextCommandWaitsForMachinesThatAreNotListedYet(String verb, String state) {
    cloud.meanwhile =
        () -> cloud.ec2.refuse("DescribeInstances", 403, "UnauthorizedOperation", "no");
    assertEquals(1, cloud.run("launch").status());
    cloud.ec2.permit("DescribeInstances");
    cloud.ec2.listLate(3);
    assertEquals(0, cloud.run(verb, "--yes").status());
    assertEquals(
        List.of(state, state, state, state),
        cloud.ec2.machines().stream().map(machine -> machine.state).toList());
    assertArrayEquals(new String[] {"cluster.json"}, folder.toFile().list());
  }

  @Test
  void anOrderOfTheFirstFormatIsWaitedFor() throws IOException {
    Files.writeString(
        folder.resolve(".cluster.json.ordered"),
        """
        {"format":1,"cluster":"demo in us-west-2","time":%d,"earlier":[],"count":4}
        """
            .formatted(Instant.now().getEpochSecond()));
    cloud.hurry();
    Outcome outcome = cloud.run("shutdown", "--yes");
    assertEquals(1, outcome.status());
    assertTrue(outcome.err().contains("does not list all ordered machines yet"), outcome.err());
  }
}
