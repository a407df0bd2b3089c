package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Closer;
import dev.garrison.core.cli.Arguments;
import dev.garrison.runner.options.EveryOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeployOptionsTest {
  private static final String LEAST =
      "--cluster={\"ps\":[\"127.0.0.1:1\"],\"workers\":[\"127.0.0.1:2\"]} --id=ps:0";

  /** One word of the walk, two of the runner's. */
  private static final String RUNNER = "--runner --aggregator=average\t--nb-workers=2";

  /** Whoever adds an option adds a line; {@link EveryOption} says how. */
  @Test
  void everyOptionActsOrIsRefused() {
    new EveryOption(LEAST, DeployOptionsTest::asked)
        .holds(
            DeployOptions.SYNTAX.options(),
            """
            --help
            --cluster {"ps":["127.0.0.1:3"]}
            --deploy
            --id workers:0
            --omit | --deploy
            --ps-job-name workers
            --nice
            RUNNER | --deploy --omit
            --UDP 1 | --deploy --omit RUNNER
            --graph ring | only --deploy --ssh=local --runner=--seed=3 --cluster={"p":["127.0.0.1:1","127.0.0.1:2"]}
            --MPI | --deploy --omit --launcher=mpirun,command:true RUNNER
            --transport tensorflow | --deploy --omit --insecure
            --doctor
            --export archive | only --to=new
            --to new | only --export=archive
            --image mine | only --export=kubernetes --to=new --cluster={"ps":["a:0"],"workers":["a:0"]} RUNNER\t--max-step=1
            --insecure
            --launcher local | --deploy
            --ssh local | --deploy
            --java place | --deploy
            --install-dir place | --deploy
            --require quorum | --deploy
            --no-restart | --deploy
            --env A=b | --deploy
            --plugins place
            """
                .replace("RUNNER", RUNNER));
  }

  private static Object asked(String... words) {
    Arguments arguments = DeployOptions.SYNTAX.parse(words);
    return arguments.has("help")
        ? DeployOptions.SYNTAX.help(80)
        : Command.read(arguments, Map.of(), Closer.create());
  }

  @Test
  void peersNeedNoFolderAndEachHasItsOwnTimeline(@TempDir Path folder) {
    PeersRequest peers =
        (PeersRequest)
            asked(
                "--graph=ring",
                "--deploy",
                "--ssh=local",
                "--cluster={\"p\":[\"127.0.0.1:1\",\"127.0.0.1:2\"]}",
                "--runner=--max-step 5 --checkpoint-dir - --trace " + folder.resolve("t.json"));
    String words = peers.words(1, List.of()).toString();
    assertTrue(words.contains("max-step") && words.contains("/node1-t.json"), words);
  }
}
