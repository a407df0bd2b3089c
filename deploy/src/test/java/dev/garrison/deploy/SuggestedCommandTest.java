package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Closer;
import dev.garrison.core.cli.Arguments;
import dev.garrison.deploy.launchers.CommandWords;
import dev.garrison.runner.cli.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SuggestedCommandTest {
  private static final String DEPLOY =
      "--deploy --ssh local --insecure --plugins 'my plugins' --ps-job-name chief --cluster '{\"chief\":[\"127.0.0.1:1\"],\"gpus\":[\"127.0.0.1:2\",\"127.0.0.1:3\"]}'";

  /** Returns the suggested options, once the runner has accepted them. */
  private static Arguments suggested(String deploy) throws IOException {
    Arguments given = DeployOptions.SYNTAX.parse(CommandWords.split(deploy).toArray(String[]::new));
    try (Closer resources = Closer.create()) {
      String command =
          SuggestedCommand.of(DeployRequest.read(given, Map.of(), resources), Optional.empty());
      String[] words = CommandWords.split(command).stream().skip(2).toArray(String[]::new);
      Request.parse(words);
      return Request.arguments(words);
    }
  }

  @Test
  void aServerGetsThePluginsAndEndsWithItsRun() throws IOException {
    Arguments run = suggested(DEPLOY + " --id chief:0 --omit");
    assertEquals(List.of(Path.of("my plugins").toAbsolutePath().toString()), run.all("plugins"));
    assertEquals(List.of("2"), run.all("nb-workers"));
    assertTrue(run.has("no-wait"));
  }

  @Test
  void aClientNamesTheJobs() throws IOException {
    Arguments run = suggested(DEPLOY);
    assertEquals(List.of("chief"), run.all("ps-job-name"));
    assertEquals(List.of("gpus"), run.all("wk-job-name"));
  }
}
