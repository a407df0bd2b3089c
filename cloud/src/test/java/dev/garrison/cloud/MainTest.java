package dev.garrison.cloud;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class MainTest {
  private static final String WIDTH = "garrison.terminal";

  @TempDir private Path folder;

  private static Outcome cloud(String... words) {
    return Outcome.of(
        () -> Main.run(question -> false, new Watch(Duration.ZERO, Duration.ZERO), words));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "lauch c.json | unknown verb \"lauch\"; did you mean \"launch\"?",
        "get-hosts | unknown verb \"get-hosts\"; did you mean \"get_hosts\"?",
        "destroy | unknown verb \"destroy\"; there are launch, list, get_hosts, run_command, kill,"
            + " shutdown",
        "list | CONFIG: missing; name the JSON file that describes the machines; see docs/schedulers.md",
        "run_command c.json | COMMAND: missing; say what to run, in quotes, like 'df -h'",
        "launch c.json --yse | unknown option --yse; did you mean --yes?",
        "list c.json --yes | unknown option --yes; see --help",
        "list c.json --endpoint here | --endpoint: expected a URL like https://cloud.example.org,"
            + " got \"here\"",
        "get_hosts c.json --out /nowhere/a/b --private --public | --private, --public: leave one of"
            + " the two out",
        "list /nowhere/c.json | /nowhere/c.json: cannot be read: no such file or folder",
      })
  void aMistakeIsOneLine(String command, String expected) {
    assertEquals(new Outcome(2, "", "error: " + expected + "\n"), cloud(command.split(" ")));
  }

  @Test
  void withoutAWordItSaysWhatIsMissing() {
    assertEquals("error: VERB: missing; say what to do, like list; see --help\n", cloud().err());
  }

  @ParameterizedTest
  @EnumSource
  void everyVerbHasItsHelpAlsoInANarrowTerminal(Verb verb) {
    String all = cloud("--help").out();
    assertTrue(all.contains("\n" + verb + ": "), all);
    System.setProperty(WIDTH, "40");
    try {
      Outcome help = cloud(verb.toString(), "--help");
      assertTrue(help.out().startsWith("usage: garrison cloud " + verb + " CONFIG"), help.out());
      assertTrue(help.out().lines().allMatch(line -> line.length() <= 40), help.out());
    } finally {
      System.clearProperty(WIDTH);
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "UnauthorizedOperation | 403 | You may not. Encoded authorization failure message: abc | 1"
            + " | You may not. (UnauthorizedOperation); the account's administrator can permit it",
        "RequestExpired | 400 | Too old. | 1 | Too old. (RequestExpired); sign in again, and see that"
            + " this machine's clock is right",
        "InvalidAMIID.NotFound | 400 | No ami-1. | 2 | No ami-1. (InvalidAMIID.NotFound); look at"
            + " image_id; every region has its own",
        "SpotMaxPriceTooLow | 400 | Too low. | 2 | Too low. (SpotMaxPriceTooLow); bid more with"
            + " spot_price",
        "VcpuLimitExceeded | 400 | Too many. | 1 | Too many. (VcpuLimitExceeded); Amazon raises the"
            + " account's limit if asked",
        "InvalidParameterValue | 400 | No m5. | 2 | No m5. (InvalidParameterValue); look at the"
            + " file's keys",
        "Surprise | 400 | Well. | 1 | Well. (Surprise)",
      })
  void whatAmazonRefusesIsOneLine(String code, int http, String said, int status, String expected)
      throws IOException {
    try (TestCloud cloud = new TestCloud(folder)) {
      cloud.ec2.refuse("DescribeInstances", http, code, said);
      assertEquals(
          new Outcome(status, "", "error: Amazon refuses: " + expected + "\n"), cloud.run("list"));
    }
  }

  @Test
  void credentialsThatAreNotAcceptedAreSaidToBe() throws IOException {
    try (TestCloud cloud = new TestCloud(folder)) {
      cloud.ec2.refuse("DescribeInstances", 401, "AuthFailure", "Not you.");
      assertEquals(
          new Outcome(
              1,
              "",
              "error: Amazon does not accept the credentials; sign in again, and see that this"
                  + " machine's clock is right\n"),
          cloud.run("list"));
    }
  }

  @Test
  void aCloudThatDoesNotAnswerIsOneLine() throws IOException {
    TestCloud cloud = new TestCloud(folder);
    cloud.ec2.stop();
    try (cloud) {
      assertEquals(
          new Outcome(
              1,
              "",
              "error: EC2 cannot be reached: Connection refused; look at the network, and at region\n"),
          cloud.run("list"));
    }
  }
}
