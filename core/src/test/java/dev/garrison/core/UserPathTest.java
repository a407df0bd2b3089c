package dev.garrison.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.cli.Arguments;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserPathTest {
  private static final Path HOME = Path.of(System.getenv().getOrDefault("HOME", "/"));

  @ParameterizedTest(name = "{0} is {1}")
  @CsvSource({
    "~, /home/eve",
    "~/, /home/eve",
    "~/runs/a, /home/eve/runs/a",
    "~//runs, /home/eve/runs",
    "runs/~/a, runs/~/a",
    "./~bob, ./~bob",
    "/data, /data",
    "./hdfs://host/a, ./hdfs:/host/a",
    "runs/12:30/a, runs/12:30/a",
    "run:1/a, run:1/a",
  })
  void isInTheHomeFolderWhereItBeginsWithATilde(String text, String expected) {
    assertEquals(Path.of(expected), UserPath.parse(text, ImmutableMap.of("HOME", "/home/eve")));
  }

  @Test
  void isNotInSomebodyElsesHomeFolder() {
    UserException e = assertThrows(UserException.class, () -> UserPath.parse("~bob/data"));

    assertEquals(
        "\"~bob/data\": ~ is your own home folder only; write the other one in full, or"
            + " ./~bob/data for a file of that name",
        e.getMessage());
  }

  @Test
  void isReadTheSameInTheMiddleOfAWord() {
    Options options = new Options().addOption(Option.builder().longOpt("dir").hasArg().get());

    assertEquals(Optional.of(HOME.resolve("x")), Arguments.parse(options, "--dir=~/x").path("dir"));
    UserException e =
        assertThrows(
            UserException.class, () -> Arguments.parse(options, "--dir=~eve/x").path("dir"));
    assertEquals("--dir: \"~eve/x\": ~ is your own home folder only;", start(e));
  }

  /** Has a folder. */
  public record Reader(@Arg(name = "data-dir", help = "where data is") Path dir) {}

  @Test
  void isReadTheSameInAPluginsArgument() {
    PluginConstructor reader = PluginConstructor.of(Reader.class);

    assertEquals(
        new Reader(HOME.resolve("mnist")),
        reader.create(
            "reader", PluginSpec.parse("reader,data-dir:~/mnist").args(), Bindings.none()));
    UserException e =
        assertThrows(
            UserException.class,
            () -> reader.create("reader", ImmutableMap.of("data-dir", "~eve/x"), Bindings.none()));
    assertEquals("reader: data-dir: \"~eve/x\": ~ is your own home folder only;", start(e));
  }

  @Test
  void isReadTheSameInTheNameOfAClustersFile() {
    UserException e =
        assertThrows(
            UserException.class, () -> ClusterSource.read("@~eve/cluster.json", ImmutableMap.of()));

    assertEquals("\"~eve/cluster.json\": ~ is your own home folder only;", start(e));
  }

  @ParameterizedTest
  @CsvSource({
    "hdfs://127.0.0.1:8220/models/late, hdfs://, mount that storage",
    "s3a://key:secret@bucket/a, s3a://, mount that storage",
    "dbfs:/models, dbfs:/, mount that storage",
    "FILE:///tmp/a, FILE:///, write the path without file:",
  })
  void isNeverAUrl(String url, String shown, String remedy) {
    Options options =
        new Options().addOption(Option.builder().longOpt("dir").hasArgs().argName("DIR").get());
    String expected = "\"%s…\" is a URL, not a local path; %s".formatted(shown, remedy);

    assertStarts(expected, () -> UserPath.parse(url));
    assertStarts("--dir: " + expected, () -> Arguments.parse(options, "--dir", "local", url));
    assertStarts(
        "reader: data-dir: " + expected,
        () ->
            PluginConstructor.of(Reader.class)
                .create("reader", ImmutableMap.of("data-dir", url), Bindings.none()));
  }

  @Test
  void leavesUrlsToOptionsThatTakeThem() {
    Options options =
        new Options().addOption(Option.builder().longOpt("endpoint").hasArg().argName("URL").get());

    assertEquals(
        Optional.of("http://localhost"),
        Arguments.parse(options, "--endpoint", "http://localhost").text("endpoint"));
  }

  private static void assertStarts(String expected, Executable call) {
    String message = assertThrows(UserException.class, call).getMessage();
    assertTrue(message.startsWith(expected), message);
  }

  private static String start(UserException e) {
    return e.getMessage().substring(0, e.getMessage().indexOf(';') + 1);
  }
}
