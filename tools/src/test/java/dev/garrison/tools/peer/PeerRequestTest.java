package dev.garrison.tools.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.runner.options.EveryOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerRequestTest {
  @TempDir private Path folder;
  private Path list;
  private Path hosts;

  @BeforeEach
  void write() throws IOException {
    list =
        Files.writeString(
            folder.resolve("list"),
            "{\"nodes\":{\"a\":{\"round\":4,\"edges\":{\"b\":1}},\"b\":{\"round\":4,\"edges\":{\"a\":0}}}}");
    // In another order
    hosts =
        Files.writeString(
            folder.resolve("hosts"),
            "{\"hosts\":[{\"name\":\"b\",\"addr\":\"localhost\",\"port\":\"7002\"},{\"name\":\"a\",\"addr\":\"localhost\",\"port\":7001}]}");
  }

  private String[] words(String node, String... more) {
    List<String> words =
        new ArrayList<>(List.of("data", folder.resolve("out").toString(), "AdmmISVR", node));
    words.addAll(List.of(list.toString(), hosts.toString()));
    words.addAll(List.of(more));
    return words.toArray(String[]::new);
  }

  private OptionValues options(String... words) {
    return PeerRequest.of(PeerOptions.SYNTAX.parse(words)).run().options();
  }

  @Test
  void isARunOfTheRunner() {
    OptionValues run =
        options(words("b", "--epochs", "10", "--batch_size", "100", "--train_data_length", "1200"));
    assertEquals("{\"peers\":[\"localhost:7001\",\"localhost:7002\"]}", run.text("peers").get());
    assertEquals("1", run.text("node").get());
    assertEquals("4", run.text("local-steps").get());
    // 10 epochs of 12 batches, 4 in a round
    assertEquals("30", run.text("until-step").get());
    assertTrue(run.text("trainer").get().contains("algorithm:admm-isvr,exchange:schedule"));
    assertTrue(run.has("insecure"));
    assertEquals(folder.resolve("out/b").toString(), run.text("checkpoint-dir").get());
  }

  @Test
  void oneNodeAloneNeedsNoFiles() {
    OptionValues run = options("data", folder.resolve("out").toString(), "adam");
    assertEquals(
        "adam,adam-beta1:0.9,adam-beta2:0.999,opt-epsilon:1.0E-8,weight-decay:0.001",
        run.text("optimizer").get());
    assertEquals("1", run.text("nb-workers").get());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "c | NODE: no \"c\" in ",
        "a,--batch_size,0 | --batch_size: ",
        "a,--model_name,vgg | --model_name: "
      })
  void mistakesAreNamed(String rest, String message) {
    String[] parts = rest.split(",");
    String[] more = new String[parts.length - 1];
    System.arraycopy(parts, 1, more, 0, more.length);
    UserException e =
        assertThrows(
            UserException.class,
            () -> PeerRequest.of(PeerOptions.SYNTAX.parse(words(parts[0], more))));
    assertTrue(e.getMessage().startsWith(message), e.getMessage());
  }

  private PeerRequest request(String method, String more) {
    String[] words = words("a", more.split(" "));
    words[2] = method;
    return PeerRequest.of(PeerOptions.SYNTAX.parse(words));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "DSgd | --l2_lambda 2 --weight_decay 1 | stale-gossip,weights:uniform,exchange:schedule,weight-decay:3.0",
        "DSgd | --momentum 0.75 | --worker-momentum 0.75",
        "DSgd | --momentum 0.75 --dampening 0.5 --lr 1 | initial-rate:2.0",
        "sgd | --l2_lambda 10 | sgdw,weight-decay:10",
        "sgd | --momentum 0.5 --nesterov | momentum:0.5,nesterov:true,weight-decay:0.001",
        // 300 epochs of 12,800 examples are 77 of 50,000
        "sgd | --scheduler StepLR --step_size 300 --gamma 0.3 | decay-step:77,decay-rate:0.3",
        "adam | --betas 0.1 0.2 --eps 3 | adam-beta1:0.1,adam-beta2:0.2,opt-epsilon:3.0",
        "PdmmISVR | --piw 0.5 | algorithm:(pdmm-isvr,piw:0.5)",
        // K = 4, E = 1: 4/(8 - 1)
        "AdmmISVR | --use_gcoef --lr 7 | initial-rate:4.0",
        "AdmmISVR | --swap_timeout 7 | --swap-timeout 7",
        "AdmmISVR | --swap-t 7 --model_n logistics --dataset fashion | --swap-timeout 7"
      })
  void optionsActUnderTheirMethod(String method, String more, String expected) {
    PeerRequest request = request(method, more);
    assertTrue(request.run().options().toString().contains(expected), request::toString);
    assertEquals(List.of(), request.notices());
  }

  @Test
  void saysWhyOptionsAreIgnored() {
    PeerRequest request = request("sgd", "--piw 2 --dampening 0.5 --gamma 0.5 --cpu");
    assertEquals(request("sgd", "--seed 569").run().options(), request.run().options());
    assertEquals(
        List.of(
            "ignored, since nothing depends on it here: --piw (not for sgd), --dampening (needs"
                + " --momentum), --gamma (needs --scheduler StepLR), --cpu (it is the default)"),
        request.notices().subList(0, 1));
  }

  @ParameterizedTest
  @CsvSource({
    "adam, --betas 0.5",
    "adam, --eps 0",
    "sgd, --momentum 1",
    "sgd, --l2_lambda -1",
    "PdmmISVR, --piw 3"
  })
  void wrongNumbersAreRefusedByName(String method, String more) {
    String message = assertThrows(UserException.class, () -> request(method, more)).getMessage();
    assertTrue(message.startsWith(more.split(" ")[0] + ": expected "), message);
  }

  @ParameterizedTest
  @CsvSource({
    "sgd, sgd, optimizer, sgd",
    "DSgd, a, trainer, ',algorithm:gossip,exchange:schedule,weight-decay:1'"
  })
  void aRunOfAnEarlierReleaseKeepsItsMethod(String method, String dir, String option, String value)
      throws IOException {
    Files.writeString(
        Files.createDirectories(folder.resolve("out/" + dir)).resolve("run.json"),
        "{\"identity\":{},\"options\":{\"%s\":\"%s\"}}".formatted(option, value));
    PeerRequest request = request(method, "--l2_lambda 1");
    assertTrue(request.run().options().text(option).get().endsWith(value));
    assertTrue(request.notices().get(0).contains("resumes as it began"));
    assertEquals(List.of(), request(method, "--overwrite").notices());
  }

  @Test
  void filesOfAnotherFormAreRefused() throws IOException {
    for (String text :
        new String[] {"", "[]", "{}", "{\"hosts\":3}", "{\"hosts\":[{\"name\":[]}]}"}) {
      Files.writeString(hosts, text);
      UserException e =
          assertThrows(
              UserException.class, () -> PeerRequest.of(PeerOptions.SYNTAX.parse(words("a"))));
      assertTrue(
          e.getMessage()
              .matches(
                  Pattern.quote(hosts + ": ")
                      + ".*(empty|expected|missing).* \\(line 1, column \\d+\\)"),
          e.getMessage());
    }
  }

  /** Whoever adds an option adds a line; {@link EveryOption} says how. */
  @Test
  void everyOptionActsOrIsRefused() {
    new EveryOption("--seed=5", this::asked)
        .holds(
            PeerOptions.SYNTAX.options(),
            """
            --help
            --epochs 3
            --batch_size 3
            --lr 3
            --model_name logistics
            --dataset_name fashion
            --l2_lambda 3
            --train_data_length 300
            --scheduler StepLR
            --step_size 300
            --gamma 0.3
            --seed 3
            --credentials here
            --swap-timeout 3
            --overwrite
            --use-gpu
            --cuda_device_no 3
            --drop_rate 3
            --last_drop_rate 3
            --swap_timeout 3
            --momentum 0.5
            --dampening 0.5
            --nesterov
            --weight_decay 3
            --betas 0.5 0.5
            --eps 3
            --piw 2
            --use_gcoef
            --cpu
            --group_channels 3
            --data_init_seed 3
            --model_init_seed 3
            --skip_plots
            --loglevel DEBUG
            --logfile here
            --sleep_factor 3
            --async_step
            --weight 3
            --amsgrad
            """);
  }

  private Object asked(String... words) {
    Arguments given = PeerOptions.SYNTAX.parse(words("a", words));
    return OptionSet.HELP.isGiven(given) ? "help" : PeerRequest.of(given).toString();
  }
}
