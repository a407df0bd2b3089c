package dev.garrison.compare.output;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LatexTableTest {
  private static final Path PDFLATEX = Path.of("/usr/bin/pdflatex");

  @Test
  @Tag("extras")
  void compilesWithAnyCharacterInAName(@TempDir Path folder)
      throws IOException, InterruptedException {
    assumeTrue(Files.isExecutable(PDFLATEX), "needs pdflatex");
    // Latin, Greek, Cyrillic, punctuation, arrows and mathematical signs
    List<List<String>> rows = new ArrayList<>();
    IntStream.concat(IntStream.range(0, 0x460), IntStream.range(0x2000, 0x2300))
        .forEach(point ->
            rows.add(List.of(Character.toString(point), "a" + Character.toString(point) + "b")));
    rows.add(List.of("медиана 中央値", "🙂 𝛽"));
    String table =
        new TextTable(List.of("β", "τ"), rows)
            .in(TextTable.Format.LATEX, (row, column) -> column == 1);
    // In draft mode and in a box that is never shown, no font has to be drawn
    Files.writeString(
        folder.resolve("page.tex"),
        "\\documentclass{article}\\begin{document}\\sbox0{" + table + "}\\end{document}\n");
    Path log = folder.resolve("output");
    ProcessBuilder latex =
        new ProcessBuilder(
                PDFLATEX.toString(), "-interaction=nonstopmode", "-draftmode", "page.tex")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    latex.environment().put("TEXMFVAR", folder.toString());
    int status = latex.start().waitFor();
    assertEquals(0, status, Files.readString(log, ISO_8859_1));
  }
}
