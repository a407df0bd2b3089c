package dev.garrison.cloud;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Sets;
import dev.garrison.testing.IgnoredSignals;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.RunningProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** bin/cloud as a person has it, somebody who never used Amazon's cloud before. */
@Tag("process")
class CloudIT {
  @TempDir private Path folder;
  private Path root;
  private TestCloud cloud;

  @BeforeEach
  void open() throws IOException {
    root = Path.of(System.getProperty("garrison.root")).toRealPath();
    cloud = new TestCloud(folder);
  }

  @AfterEach
  void close() {
    cloud.close();
  }

  private ProcessBuilder program(String verb) {
    ProcessBuilder builder =
        new ProcessBuilder(
            root.resolve("bin/cloud").toString(),
            verb,
            cloud.config.toString(),
            "--endpoint",
            cloud.ec2.url());
    builder.environment().keySet().removeIf(name -> name.startsWith("AWS_"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("AWS_CONFIG_FILE", folder.resolve("none").toString());
    builder.environment().put("AWS_SHARED_CREDENTIALS_FILE", folder.resolve("none").toString());
    // Else it would ask for the credentials that a machine of Amazon's has
    builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
    return builder;
  }

  private ProcessBuilder signedIn(String verb) {
    ProcessBuilder builder = program(verb);
    builder.environment().put("AWS_ACCESS_KEY_ID", FakeEc2.KEY);
    builder.environment().put("AWS_SECRET_ACCESS_KEY", FakeEc2.SECRET);
    return builder;
  }

  @Test
  @Tag("gate")
  void whoHasNotSignedInIsToldHow() throws Exception {
    assertEquals(
        new Outcome(
            2,
            "",
            "error: no credentials for Amazon; sign in with \"aws configure\" or \"aws sso login\", or"
                + " set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY\n"),
        outcome(program("list")));
  }

  @Test
  @Tag("gate")
  void theRegionMayBeTheEnvironments() throws Exception {
    Files.writeString(
        cloud.config, Files.readString(cloud.config).replace("\"region\": \"us-west-2\",", ""));
    assertEquals(
        new Outcome(
            2,
            "",
            "error: "
                + cloud.config
                + ": region: missing; give it there, like \"us-west-2\", or set AWS_REGION\n"),
        outcome(signedIn("list")));
    ProcessBuilder there = signedIn("list");
    there.environment().put("AWS_REGION", "us-west-2");
    assertEquals(new Outcome(0, "no machine of demo in us-west-2\n", ""), outcome(there));
  }

  @Test
  @Tag("gate")
  void withoutATerminalItAsksNobodyAndForNothing() throws Exception {
    Outcome outcome = outcome(signedIn("launch"));
    assertEquals(2, outcome.status());
    assertTrue(
        outcome
            .err()
            .endsWith(
                "\nerror: --yes: missing; without a terminal to ask at, it has to be given\n"),
        outcome.err());
    assertEquals(0, cloud.ec2.machines().size());
  }

  @Test
  void whoLeavesWhileItWaitsIsToldWhatGoesOnCosting() throws Exception {
    IgnoredSignals.assumeNot("INT");
    ProcessBuilder builder = signedIn("launch");
    builder.command().add("--yes");
    try (RunningProgram program = new RunningProgram(builder)) {
      program.await("0 of 4 machines run");
      program.signal("INT");
      program.await("what was asked for runs, and costs, until \"bin/cloud shutdown ");
      assertEquals(130, program.status(), program::text);
    }
    assertEquals(4, cloud.ec2.machines().size());
  }

  @Test
  void nobodyElseCarriesTheSdk() throws IOException {
    Set<String> runner = jars("runner/target/garrison/lib");
    Set<String> own = jars("cloud/target/lib");
    assertTrue(own.stream().anyMatch(jar -> jar.startsWith("ec2-")), own.toString());
    // bin/build links the runner's jars and copies these beside them: over none
    assertEquals(Set.of(), Sets.intersection(runner, own));
    // HTTP clients that the SDK brings and nobody needs here
    assertTrue(
        own.stream().noneMatch(jar -> jar.matches("(netty|apache|httpc).*")), own.toString());
  }

  private Set<String> jars(String place) throws IOException {
    try (Stream<Path> files = Files.list(root.resolve(place))) {
      return files.map(file -> file.getFileName().toString()).collect(Collectors.toSet());
    }
  }

  /** Without what the JVM says of its vector API. */
  private static Outcome outcome(ProcessBuilder builder) throws Exception {
    Outcome outcome = Outcome.of(builder);
    return new Outcome(
        outcome.status(),
        outcome.out(),
        outcome.err().replaceFirst("^WARNING: Using incubator modules.*\n", ""));
  }
}
