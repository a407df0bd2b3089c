package dev.garrison.tools.site;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import com.google.common.io.MoreFiles;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.runner.Main;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.weights.StoredModel;
import dev.garrison.testing.QuickCases;
import java.awt.image.BufferedImage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SiteTest extends SiteCommands {
  private void federate(String options, String data) throws Exception {
    List<Future<Integer>> sites =
        Lists.reverse(NAMES).stream().map(name -> join(name, data)).toList();
    train(options + served());
    assertComplete(sites);
  }

  @Test
  @Tag("gate")
  void sitesTrainAgainstALiarAsTheirRehearsalDoesAndKeepTheirCells() throws Exception {
    String options =
        "--model jvm-logistic --f 1 --aggregator cge --worker-momentum 0.5 --until-step 20 --evaluation-delta 20";
    try (Tunnel proxy = new Tunnel(port)) {
      List<Future<Integer>> sites =
          List.of(
              join("c", TABLE),
              join("b", TABLE + " --local-attack blind,factor:100"),
              join("a", TABLE + " --proxy http://me:p%%40ss@127.0.0.1:" + proxy.port()));
      train(options + served());
      assertComplete(sites);
      assertTrue(
          proxy.requests.contains("CONNECT 127.0.0.1:" + port + " HTTP/1.1"),
          proxy.requests::toString);
      assertTrue(
          proxy
              .requests
              .toString()
              .contains(Base64.getEncoder().encodeToString("me:p@ss".getBytes(UTF_8))));
    }
    assertTrue(printed.out().contains("will train: jvm-logistic, 8 parameters"), printed::out);
    assertRehearsalIsTheSame(
        options + " --local-attack blind,factor:100 --nb-local-byz-workers 1 --local-attack-ids 1",
        TABLE);

    String page = Files.readString(dir.resolve("real/report.html")).replaceAll("(<[^>]*>)+", " ");
    assertTrue(page.contains("Site b is opposed or oversized: proposals up to"));
    assertTrue(page.contains("excluded at 20 of 20 steps"));
    assertTrue(page.contains("Median of the sites") && !page.contains("Test accuracy"));
    assertTrue(page.contains(" b present 1 1–20 0 0 20 27 "));
    for (Path file :
        MoreFiles.fileTraverser().breadthFirst(List.of(dir.resolve("real"), dir.resolve("fed")))) {
      assertFalse(
          Files.isRegularFile(file) && Files.readString(file, ISO_8859_1).contains("MARKED"),
          file::toString);
    }
  }

  @ParameterizedTest
  @QuickCases(1)
  @ValueSource(
      strings = {
        "--aggregator average --weights examples --weight-cap 30 --local-steps 2 --local-learning-rate 0.1 --participation 2 --codec bfloat16",
        "--f 1 --local-steps 2 --local-learning-rate 0.1 --codec rand-k",
        "--aggregator majority-vote --codec sign --optimizer signum",
        "--aggregator median --f 1 --pre-aggregators nnm --codec top-k --worker-clip 0.1 --model mlp --l2-regularize 0.01",
        "--aggregator median --f 1 --pre-aggregators server-momentum --codec rand-k",
        "--aggregator fltrust --test-data csv,file:@a.csv,test-share:0.5 --trusted-examples 10"
      })
  @Tag("gate")
  void aRehearsalHasTheSameBits(String options) throws Exception {
    federate(options + " --until-step 5", TABLE);
    assertRehearsalIsTheSame(options + " --until-step 5", TABLE);
  }

  @Test
  @Tag("long")
  void theAsynchronousTrainerTakesTheFirstProposals() throws Exception {
    federate("--trainer asynchronous --buffer 2 --aggregator average --until-step 20", TABLE);
    assertEquals(
        Collections.nCopies(20, 2), Lists.transform(metrics("real"), StepMetrics::proposals));
  }

  @Test
  @Tag("long")
  void foldersOfImagesMayLackClassesAndTrainBatchNormalization() throws Exception {
    SplittableRandom random = new SplittableRandom(1);
    for (String folder : List.of("a/%s/cat", "a/%s/dog", "b/%s/dog", "c/%s/cat")) {
      for (String part : List.of("train", "val")) {
        BufferedImage image = new BufferedImage(40, 40, BufferedImage.TYPE_INT_RGB);
        image.setRGB(0, 0, 40, 40, random.ints(1600).toArray(), 0, 40);
        ImageIO.write(
            image,
            "png",
            Files.createDirectories(dir.resolve(folder.formatted(part))).resolve("1.png").toFile());
      }
    }
    schema("imagenet,data-dir:@a,image-size:32");
    String options = "--model cnn-norm --batch-size 2 --aggregator median --until-step 2";
    federate(options, "imagenet,data-dir:@%s");
    assertRehearsalIsTheSame(options, "imagenet,data-dir:@%s");
    assertEquals(
        StoredModel.read(dir.resolve("real"), 1).hash(),
        StoredModel.read(dir.resolve("b-home/model"), 1).hash());
    assertEquals(
        Files.readString(dir.resolve("real/schema.json")),
        Files.readString(dir.resolve("b-home/model/schema.json")));
    assertEquals(0, site("report --home @b-home"), printed::err);
  }

  @Test
  void aSavedModelNeedsNoDataBesideASchema() {
    assertEquals(
        PluginSpec.parse("sites,saved-model:net,schema:s.json"),
        RunConfig.experiment(
            OptionValues.none()
                .with("schema", "s.json")
                .with("experiment", "saved-model,path:net")));
  }

  @Test
  @Tag("long")
  void aSuccessorIsNotBlamedForALiar() throws Exception {
    String options =
        "--model jvm-logistic --f 1 --pre-aggregators reputation --aggregator cge --max-step ";
    List<Future<Integer>> sites =
        List.of(
            join("a", TABLE),
            join("b", TABLE + " --local-attack blind,factor:100"),
            join("c", TABLE));
    train(options + 20 + served());
    assertComplete(sites);
    assertTrue(Files.readAllLines(dir.resolve("real/workers.csv")).get(2).contains("evicted"));

    assertEquals(0, site("revoke b --federation @fed"));
    assertEquals(0, site("invite b --federation @fed --out @b.invite --address 127.0.0.1:" + port));
    federate(options + 2, TABLE);
    assertTrue(Files.readAllLines(dir.resolve("real/workers.csv")).get(2).contains("active"));
    String page = Files.readString(dir.resolve("real/report.html")).replaceAll("(<[^>]*>)+", " ");
    assertTrue(page.contains(" b revoked 1 1–20 0 0 20 ") && page.contains(" b present 1 21–22 "));
  }

  private void assertRefused(String reason, int status) {
    assertEquals(2, status, printed::err);
    assertTrue(
        printed.err().lines().anyMatch(line -> line.startsWith("error: ") && line.contains(reason)),
        printed::err);
    printed.reset();
  }

  @Test
  void whatNeedsSharedDataOrTrustIsRefusedByName() throws Exception {
    for (String line :
        """
        --audit 0.5|--audit: needs examples that workers share
        --assignment groups|--assignment: needs examples that workers share
        --weights examples|--weight-cap: missing
        --attack nan --nb-real-byz-workers 1|--attack: a server cannot make sites attack
        --max-epoch 1|--max-epoch: the server does not know
        --partition sorted|--partition: each site has its own
        --experiment digits|--experiment: with --schema
        --site-data digits|--site-data: rehearses without real sites
        --local-steps 1 --local-learning-rate step-decay|--local-learning-rate: counts epochs
        --predictions @p.csv|--predictions: needs examples at the server
        --model dev.garrison.experiments.models.Logistic|may name no class
        """
            .lines()
            .toList()) {
      String[] parts = line.split("\\|", 2);
      assertRefused(
          parts[1], Main.run(stop, words(training("--aggregator median " + parts[0] + served()))));
    }
    assertRefused(
        "fltrust needs examples at the server",
        Main.run(stop, words(training("--aggregator fltrust" + served()))));
    assertRefused(
        "names 1 sites, but 3 workers",
        Main.run(
            stop,
            words(training("--aggregator median --checkpoint-dir - --site-data csv,file:@a.csv"))));
    assertFalse(Files.exists(dir.resolve("real")));
  }

  @Test
  void sitesAreListedAndRevokedAndMistakesChangeNothing() throws Exception {
    assertEquals(0, site("revoke b --federation @fed"));
    for (String line :
        """
        |ACTION: missing
        evict a|unknown action
        revoke --federation @fed|expected NAME
        revoke z --federation @fed|no site is called "z"
        list --federation @none|is not a federation's folder
        list --federation @fed --trusted|--trusted: has no meaning with list
        invite <b>=1 --federation @fed --address a:1|is not a site's name
        invite d --federation @fed --address 0.0.0.0:1|--address: expected
        invite d --federation @fed --address a:1 --expires soon|--expires: expected
        invite d --federation @fed --address a:1 --out @a.csv|exists with other content
        join @a.csv|is not an invitation
        join @a.invite --home @h --proxy socks5://a:1|--proxy: expected
        join @a.invite --home @h --proxy none --data csv,file:@none|does not exist
        join @a.invite --home @h --proxy none --data digits,batch-size:1|the run decides batch-size
        join @a.invite --home @h --proxy none --data digits --local-attack little|needs the other sites' proposals
        """
            .lines()
            .toList()) {
      String[] parts = line.split("\\|", 2);
      assertRefused(parts[1], site(parts[0]));
    }
    assertEquals(0, site("list --federation @fed"));
    assertTrue(
        printed
            .out()
            .matches("site +status\na +invited until .*\nb +revoked\nc +invited until .*\n"),
        printed::out);
  }
}
