package dev.garrison.compare.output;

import com.google.common.collect.ImmutableList;
import de.rototor.pdfbox.graphics2d.PdfBoxGraphics2D;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.results.figures.Figure;
import dev.garrison.results.figures.FigureFile;
import dev.garrison.runner.config.CommandInputs;
import java.awt.Rectangle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pdfbox.pdfwriter.compress.CompressParameters;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.util.Matrix;

/**
 * A figure and the numbers behind it.
 *
 * @param title what it shows
 * @param figure called only if this Java can draw
 */
public record Chart(String title, Supplier<Figure> figure, TextTable numbers) {
  /** The endings of the files that it is written to. */
  public static final ImmutableList<String> ENDINGS = ImmutableList.of("csv", "png", "svg", "pdf");

  /** Refuses a name under which a chart cannot be written, or would replace an input. */
  public static void checkPlace(String option, Path name, CommandInputs inputs) {
    OutputPlace.checkFile(option, Path.of(name + ".csv"));
    for (String ending : ENDINGS) {
      inputs.checkFile(option, Path.of(name + "." + ending));
    }
  }

  /**
   * Writes all formats, the numbers first.
   *
   * @param name without an ending
   * @throws UserException if this Java cannot draw
   */
  public void write(Path name) throws IOException {
    write(name, Optional.empty());
  }

  /** Writes all formats, for a paper if a width is given. */
  public void write(Path name, Optional<PrintWidth> width) throws IOException {
    Durable.write(Path.of(name + ".csv"), numbers.in(TextTable.Format.CSV));
    if (width.isPresent()) {
      width.get().write(name, figure);
    } else {
      FigureFile.write(name, figure);
      Durable.write(Path.of(name + ".pdf"), pdf(figure.get(), 1));
    }
  }

  /** Letters become outlines, so the file needs no font. */
  static byte[] pdf(Figure figure, float pointsPerPixel) throws IOException {
    try (PDDocument document = new PDDocument()) {
      PDPage page =
          new PDPage(
              new PDRectangle(pointsPerPixel * figure.width(), pointsPerPixel * figure.height()));
      document.addPage(page);
      PdfBoxGraphics2D graphics = new PdfBoxGraphics2D(document, figure.width(), figure.height());
      figure.chart().draw(graphics, new Rectangle(figure.width(), figure.height()));
      graphics.dispose();
      try (PDPageContentStream content = new PDPageContentStream(document, page)) {
        content.transform(Matrix.getScaleInstance(pointsPerPixel, pointsPerPixel));
        content.drawForm(graphics.getXFormObject());
      }
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      // Object streams would raise the version to 1.6, of which pdfTeX warns. The drawing itself is
      // still compressed.
      document.save(bytes, CompressParameters.NO_COMPRESSION);
      return bytes.toByteArray();
    }
  }
}
