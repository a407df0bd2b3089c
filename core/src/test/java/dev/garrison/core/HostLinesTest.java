package dev.garrison.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostLinesTest {
  @TempDir Path dir;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a:7200;a:7201 # slots=4 | @ | [a:7200, a:7201]",
        "a:80;b:80 | @ | [a:80, b:80]",
        "a:80;b:8080 | @ | [a:80, b:8080]",
        "a:0;b:0 | @ | [a:0, b:0]",
        "a slots=1;a slots=2 | hostfile: | [a:7000, a:7001, a:7002]",
        "a:1;b:2;c | hostfile: | [a:7000, b:7000, b:7001, c:7000]"
      })
  void tellsSlotsFromPorts(String lines, String form, String nodes) throws IOException {
    String file = write(lines);
    assertEquals(form + file, ClusterSource.withForm(file));
    assertEquals(nodes, ClusterSource.read(file, Map.of()).nodes().toString());
    assertEquals(nodes, ClusterSource.read(form + file, Map.of()).nodes().toString());
  }

  @ParameterizedTest
  @CsvSource({"a:128;b:128, 256", "a;b:1023, 1024"})
  void aLargeMachineHasItsSlotsIfTheUserSaysSo(String lines, int nodes) throws IOException {
    assertEquals(nodes, ClusterSource.read("hostfile:" + write(lines), Map.of()).nodes().size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "~~ | a:2;b:7000 | has both slots and the port 7000",
        "hostfile: | a:7000;b:7000 | \"a:7000\" names a port, and hostfile:FILE reads slots; write @FILE (line 1",
        "hostfile: | a;b:23000 | \"b:23000\" names a port",
        "@ | a:4;b:4 | \"a:4\" is MPICH's form for 4 slots, and @FILE reads ports; write hostfile:FILE",
        "hostfile: | me@a slots=2 | \"me@a\" is SSH's form USER@HOST; name only the host, and give garrison deploy --ssh 'ssh -l me'",
        "@ | a;me@b:7000 | is SSH's form USER@HOST",
        "hostfile: | {\"ps\": [\"a:1\"]} | is JSON, and hostfile:FILE reads slots; write @FILE",
        "@ | ```json;{\"ps\": [\"a:1\"]};``` | not JSON: a Markdown fence",
        "~~ | Here it is:;```;{\"ps\": [\"a:1\"]};``` | not JSON: a Markdown fence",
        "@ | [\"a:7000\", \"b:7000\"] | is a JSON list; name the jobs",
        "@ | {\"cluster\": {\"ps\": [\"a:1\"]}, \"task\": {}} | is a saved TF_CONFIG; "
      })
  void aRefusalNamesTheFormThatWasFound(String form, String lines, String expected)
      throws IOException {
    String source = form + write(lines);
    String message =
        assertThrows(UserException.class, () -> ClusterSource.read(source, Map.of())).getMessage();
    assertTrue(message.contains(expected), message);
    assertTrue(message.length() < source.length() + 250, message);
  }

  private String write(String lines) throws IOException {
    return Files.writeString(dir.resolve("hosts"), "\uFEFF" + lines.replace(';', '\n')).toString();
  }
}
