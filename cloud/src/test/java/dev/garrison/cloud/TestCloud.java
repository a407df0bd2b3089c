package dev.garrison.cloud;

import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The program in this process, with a cloud of its own and a file that describes a master and three
 * workers. It does not wait between two looks.
 */
final class TestCloud implements AutoCloseable {
  private static final String KEYS =
      """
      "name": "demo", "key_name": "mine", "image_id": "ami-1", "region": "us-west-2",
      "n_workers": 3, "spot_price": "0.155"
      """;

  final FakeEc2 ec2 = new FakeEc2();
  final Path config;

  /** What the user was asked. */
  final List<String> questions = new ArrayList<>();

  boolean consent = true;

  /** What happens while the user is asked. */
  Runnable meanwhile = () -> {};

  private Duration patience = Duration.ofMinutes(5);

  /**
   * @param folder for the file
   */
  TestCloud(Path folder) throws IOException {
    config = folder.resolve("cluster.json");
    describe(KEYS);
  }

  /** Describes the same cluster with more keys. */
  TestCloud with(String... more) throws IOException {
    describe(KEYS + "," + String.join(",", more));
    return this;
  }

  private void describe(String keys) throws IOException {
    Files.writeString(config, "{" + keys + "}");
  }

  /** Waits for nothing: one look has to do. */
  void hurry() {
    patience = Duration.ZERO;
  }

  /** Runs a verb on the file. */
  Outcome run(String verb, String... more) {
    List<String> words = new ArrayList<>(List.of(verb, config.toString(), "--endpoint", ec2.url()));
    words.addAll(List.of(more));
    return Outcome.of(() ->
        Main.run(this::answer, new Watch(Duration.ZERO, patience), words.toArray(String[]::new)));
  }

  private boolean answer(String question) {
    questions.add(question);
    meanwhile.run();
    return consent;
  }

  @Override
  public void close() {
    ec2.close();
  }
}
