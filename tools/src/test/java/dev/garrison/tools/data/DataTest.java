package dev.garrison.tools.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataTest {
  private static final String WIDTH = "garrison.terminal";

  @TempDir Path folder;

  @AfterEach
  void forgetTheWidth() {
    System.clearProperty(WIDTH);
  }

  private static Outcome data(String... words) {
    return Outcome.of(() -> Data.run(words));
  }

  private Path table(String... lines) throws IOException {
    return Files.write(folder.resolve("t.csv"), List.of(lines));
  }

  @Test
  void saysWhatTheDataAre() throws IOException {
    Path table = table("1,a,cat", "2,b,dog", "3,a,cat", "4,b,cat");
    String spec = "csv,label:last,file:%s,test-file:%s".formatted(table, table);
    Outcome outcome = data(spec);
    assertEquals(0, outcome.status(), outcome.err());
    String fingerprint = outcome.out().replaceFirst("(?s).*fingerprint +([0-9a-f]{16})\n.*", "$1");
    assertEquals(
        """
        training examples  4
        test examples      4
        shape              3
        classes            2
        read from          %s
        fingerprint        %s

        column  kind      inputs  values
        0       number         1  mean 2.5, deviation 1.118
        1       category       2  a, b
        2       label             cat, dog

        class  training      test
        0 cat         3         3
        1 dog         1         1
        """
            .formatted(table, fingerprint),
        outcome.out());
    assertEquals(outcome.out(), data(spec).out());
  }

  @Test
  void aSchemaHasItsUnitsAndANullInItIsNamed() throws IOException {
    String spec = "csv,label:pet,file:" + table("share,pet", "1%,cat", "2%,dog", "4%,dog");
    Path schema = folder.resolve("schema.json");
    data(spec, "--write-schema", schema.toString());
    String json = Files.readString(schema);
    assertTrue(json.contains("\"unit\": \"%\""), json);
    Files.writeString(schema, json.replaceFirst("\"mean\": [^,]*", "\"mean\": null"));
    String err = data(spec + ",schema:" + schema).err();
    assertTrue(err.contains("columns[0].mean: is null"), err);
  }

  @Test
  void aWrittenSchemaGivesTheSameDataAndReplacesNoOtherFile() throws IOException {
    Path table = table("who,day,pet", "a,2024-01-01,cat", "b,2024-01-05,dog");
    String files = "csv,file:%s,test-file:%s".formatted(table, table);
    String spec = files + ",label:pet,drop:who";
    Path schema = folder.resolve("new/schema.json");
    String out = data(spec, "--write-schema", schema.toString()).out();
    assertTrue(out.contains("day     date           1  mean 2024-01-03, deviation 2 days\n"), out);
    assertTrue(out.contains("who     left out\n"), out);
    assertEquals(out, data(files + ",schema:" + schema, "--write-schema", schema.toString()).out());
    assertEquals(2, data(spec, "--write-schema", table.toString()).status());
    assertEquals(3, Files.readAllLines(table).size());
  }

  @Test
  void valuesToTellHaveNoClasses() {
    Outcome outcome = data("linreg");
    assertTrue(outcome.out().contains("classes            none, a real value\n"), outcome.out());
    assertTrue(outcome.out().matches("(?s).*fingerprint +[0-9a-f]{16}\n"), outcome.out());
  }

  @Test
  void longNamesAreCutInANarrowTerminal() throws IOException {
    System.setProperty(WIDTH, "40");
    Path table = table("1,a quadruped with a long tail", "2,bird", "3,bird");
    String out = data("csv,label:1,file:%s,test-file:%s".formatted(table, table)).out();
    assertTrue(out.contains("\n0 a quadruped with ~         1         1\n"), out);
    assertTrue(data("--help").out().lines().allMatch(line -> line.length() <= 40));
  }

  @Test
  void checkNamesEveryRowThatIsWrong() throws IOException {
    Path table = table("1,a", "x,b", "3", "4,b");
    Outcome outcome = data("--check", "csv,label:1,file:" + table);
    assertEquals(2, outcome.status());
    assertEquals(
        List.of("line 2", "line 3"),
        outcome.out().lines().map(line -> line.replaceFirst(".*(line \\d+).*", "$1")).toList());
    assertTrue(
        outcome.err().endsWith("error: csv: 2 examples cannot be read; correct them\n"),
        outcome.err());
  }

  @Test
  void checkSaysThatAllIsWell() throws IOException {
    Path table = table("1,a", "2,b", "3,b", "4,b", "5,a");
    String out = data("csv,label:1,file:" + table, "--check").out();
    assertTrue(
        out.startsWith("csv: all 4 training and 1 test examples can be read\ntraining "), out);
  }

  @Test
  void mistakesAreToldInOneLine() {
    assertEquals(
        new Outcome(
            2,
            "",
            "error: NAME: missing; say which data, like mnist; bin/runner --list shows all\n"),
        data());
    assertEquals(
        new Outcome(
            2, "", "error: \"linreg\": expected an option or nothing after NAME; see --help\n"),
        data("digits", "linreg"));
    assertTrue(
        data("mnst")
            .err()
            .startsWith("error: unknown experiment \"mnst\"; did you mean \"mnist\"?"));
  }
}
