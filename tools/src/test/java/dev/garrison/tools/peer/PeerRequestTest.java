package dev.garrison.tools.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.EveryOption;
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
    return PeerRequest.parse(words).orElseThrow().run().options();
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
    assertEquals("adam", run.text("optimizer").get());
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
        assertThrows(UserException.class, () -> PeerRequest.parse(words(parts[0], more)));
    assertTrue(e.getMessage().startsWith(message), e.getMessage());
  }

  @Test
  void filesOfAnotherFormAreRefused() throws IOException {
    for (String text :
        new String[] {"", "[]", "{}", "{\"hosts\":3}", "{\"hosts\":[{\"name\":[]}]}"}) {
      Files.writeString(hosts, text);
      UserException e = assertThrows(UserException.class, () -> PeerRequest.parse(words("a")));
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
            PeerOptions.all(),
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
            --step_size 300 | --scheduler StepLR
            --gamma 0.3 | --scheduler StepLR
            --seed 3
            --credentials here
            --swap-timeout 3
            --overwrite
            --cuda_device_no 3
            --drop_rate 3
            --last_drop_rate 3
            """);
  }

  private Object asked(String... words) {
    return PeerRequest.parse(words("a", words)).toString();
  }
}
