package dev.garrison.tools.export;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.Main;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tensorflow.Result;
import org.tensorflow.SavedModelBundle;
import org.tensorflow.ndarray.buffer.DataBuffers;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TString;

class ExportTest {
  @TempDir private Path folder;

  private static Outcome export(Path run, Path dir) {
    return Outcome.of(() -> Export.run(run.toString(), dir.toString()));
  }

  private static float[] raw(Path export, String output) {
    try (SavedModelBundle bundle = SavedModelBundle.load(export.toString(), "serve");
        TFloat32 x = TFloat32.vectorOf(1, 17);
        TString town = TString.vectorOf("a", "b");
        Result answer = bundle.function("raw").call(Map.of("x", x, "town", town))) {
      TFloat32 values = (TFloat32) answer.get(output).orElseThrow();
      float[] all = new float[(int) values.size()];
      values.copyTo(DataBuffers.of(all));
      return all;
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'label:y,drop:v', --aggregator median, '', probabilities",
    "'label:v,drop:y', --aggregator median, '', prediction",
    "'label:y,drop:v', --trainer ensemble --f 1, worker-2, probabilities"
  })
  void theFolderAloneGivesTheRunsOwnExport(String label, String how, String part, String output)
      throws IOException {
    List<String> rows = new ArrayList<>(List.of("x,town,y,v"));
    for (int i = 0; i < 120; i++) {
      rows.add("%d,%s,%s,%d.5".formatted(i % 23, i % 3 == 0 ? "a" : "b", i % 23 > 9, i * 7));
    }
    Path table = Files.write(folder.resolve("table.csv"), rows);
    Path run = folder.resolve("run");
    Path own = folder.resolve("own");
    String words =
        "--dataset csv,file:%s,%s %s --model mlp,hidden:4 --nb-workers 3 --lr 0.1 --max-step 3 --checkpoint-dir %s --export-dir %s"
            .formatted(table, label, how, run, own);
    Outcome trained = Outcome.of(() -> Main.run(new StopSignal(), words.split(" ")));
    assertEquals(0, trained.status(), trained.err());
    Files.delete(table);
    Path later = folder.resolve("later");

    Outcome outcome = export(run, later);

    assertEquals(0, outcome.status(), outcome.err());
    assertEquals(names(own), names(later));
    assertArrayEquals(raw(own.resolve(part), output), raw(later.resolve(part), output));
    assertEquals(
        "error: " + later + ": already exists; name a new folder\n", export(run, later).err());
  }

  private static List<Path> names(Path dir) throws IOException {
    try (Stream<Path> files = Files.walk(dir)) {
      return files.map(dir::relativize).sorted().toList();
    }
  }

  @Test
  void aFolderWithoutARunIsRefused() {
    Outcome outcome = export(folder, folder.resolve("model"));
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().contains("neither a run nor an export"), outcome.err());
  }
}
