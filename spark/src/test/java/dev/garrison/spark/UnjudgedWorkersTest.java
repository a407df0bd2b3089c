package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnjudgedWorkersTest {
  @Test
  void workersThatWereNotJudgedGetAWarning() throws IOException {
    String outcome =
        """
        {"workers": [{"compared": true, "finding": null}, {"compared": false, "finding": "absent"},
          {"compared": %s, "finding": null}]}\
        """;
    assertEquals(List.of(), new Findings(Json.parse(outcome.formatted(true))).verdicts());
    List<String> warnings = new Findings(Json.parse(outcome.formatted(false))).verdicts();
    assertTrue(warnings.get(0).startsWith("1 of the workers were not judged"), warnings::toString);
  }

  @Test
  void workersThatStandForNobodyGetNoWarning() throws IOException {
    String outcome =
        """
        {"notes": {"defence": "a hash dealt the rows, so no worker is judged"},
          "workers": [{"compared": false, "finding": null}, {"compared": false, "finding": null}]}\
        """;
    assertEquals(List.of(), new Findings(Json.parse(outcome)).verdicts());
  }
}
