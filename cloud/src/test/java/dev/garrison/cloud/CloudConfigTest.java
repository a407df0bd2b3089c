package dev.garrison.cloud;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CloudConfigTest {
  private static final String LEAST =
      "\"name\": \"a\", \"key_name\": \"k\", \"image_id\": \"ami-1\"";

  @TempDir private Path folder;

  private CloudConfig read(String json) throws IOException {
    return CloudConfig.read(Files.writeString(folder.resolve("c.json"), json).toString());
  }

  @Test
  void theExampleIsWhatTheProgramReads() {
    CloudConfig config = CloudConfig.read("../examples/cloud/cluster.json");
    assertEquals(15, config.workers());
    assertTrue(config.keyFile().orElseThrow().endsWith(".ssh/me.pem"));
    assertEquals(List.of(), config.unused());
  }

  @Test
  void keysThatAreLeftOutAreThePublishedOnes() throws IOException {
    CloudConfig config = read("{" + LEAST + "}");
    assertEquals(
        new CloudConfig(
            config.file(),
            "a",
            "k",
            15,
            true,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            "m5.2xlarge",
            "m5.2xlarge",
            "ami-1",
            Optional.empty(),
            "ubuntu",
            Optional.empty(),
            ImmutableList.of()),
        config);
  }

  @Test
  void aTextMayReferToOtherKeys() throws IOException {
    CloudConfig config =
        read(
            """
            {"key_name": "%(name)s-%(n_workers)s$1", "name": "%(base_out_dir)s.9", "n_workers": 4,
             "image_id": "ami-%(n_masters)s", "base_out_dir": "out", "spot_price": 0.50,
             "path_to_keyfile": "/keys/%(key_name)s.pem", "train_commands": ["%(nothing)s"]}
            """);
    assertEquals("out.9", config.name());
    assertEquals("out.9-4$1", config.keyName());
    assertEquals("ami-1", config.image());
    assertEquals(Optional.of(Path.of("/keys/out.9-4$1.pem")), config.keyFile());
    assertEquals(Optional.of(new BigDecimal("0.50")), config.spotPrice());
    assertEquals(List.of("base_out_dir", "train_commands"), config.unused());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{} | name: missing",
        "{LEAST, \"n_worker\": 3} | unknown key \"n_worker\"; did you mean \"n_workers\"?",
        "{LEAST, \"colour\": 3} | unknown key \"colour\"; known: name, key_name, n_masters, n_workers,",
        "{LEAST, \"n_workers\": \"many\"} | n_workers: expected an integer >= 1, got \"many\"",
        "{LEAST, \"n_workers\": 0} | n_workers: expected an integer >= 1, got 0",
        "{LEAST, \"n_workers\": 1.5} | n_workers: expected an integer >= 1, got \"1.5\"",
        "{LEAST, \"n_workers\": [3]} | n_workers: expected a text or a number, got [3]",
        "{LEAST, \"n_masters\": 2} | n_masters: expected 1, since there is one parameter server, got 2",
        "{LEAST, \"region\": \"us west\"} | region: expected one like \"us-west-2\", got \"us west\"",
        "{LEAST, \"region\": 7} | region: expected a text in quotes, got 7",
        "{LEAST, \"method\": \"spto\"} | method: expected spot, or reserved for machines on demand,"
            + " got \"spto\"",
        "{LEAST, \"spot_price\": \"0,15\"} | spot_price: expected dollars per hour like \"0.155\", got"
            + " \"0,15\"",
        "{LEAST, \"spot_price\": 0} | spot_price: expected dollars per hour like \"0.155\", got 0",
        "{LEAST, \"region\": \"%(regoin)s\"} | region: %(regoin)s: there is no key \"regoin\"; did you"
            + " mean \"region\"?",
        "{LEAST, \"region\": \"%(availability_zone)s\", \"availability_zone\": \"%(region)sa\"} |"
            + " availability_zone: %(region)s leads back to region",
        "{LEAST, \"region\": \"a\", \"region\": \"b\"} | region: given twice",
        "{\"name\": \"a*\"} | name: expected letters, digits, spaces and _.:/=+@-, got \"a*\"",
        "{LEAST, \"path_to_keyfile\": \"~you/k\"} | path_to_keyfile: \"~you/k\": ~ is your own home",
        "[] | expected a JSON object like {\"name\": \"demo\"}, got [] (line 1, column 1)",
        "{LEAST,,} | not JSON: expected a value before the comma (line 1,",
        "{LEAST} {} | not JSON: more text follows the end (line 1,",
        "{ | not JSON: it ends too early (line 1,",
      })
  void aMistakeIsOneLine(String json, String expected) {
    UserException refused =
        assertThrows(UserException.class, () -> read(json.replace("LEAST", LEAST)));
    String wanted = folder.resolve("c.json") + ": " + expected;
    int length = Math.min(wanted.length(), refused.getMessage().length());
    assertEquals(wanted, refused.getMessage().substring(0, length));
    assertEquals(1, refused.getMessage().lines().count());
  }
}
