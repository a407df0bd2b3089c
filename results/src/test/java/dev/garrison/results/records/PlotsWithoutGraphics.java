package dev.garrison.results.records;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/** A program of its own: prints what drawing says, and goes on. */
final class PlotsWithoutGraphics {
  private PlotsWithoutGraphics() {}

  /**
   * Runs it.
   *
   * @param args the folder of the plots
   */
  public static void main(String[] args) {
    try {
      ImmutableList<Point> points = ImmutableList.of(new Point(0, 0.1));
      new Plots(Path.of(args[0]), "title", List.of())
          .draw(new RunCurves(points, points, points, OptionalLong.empty()));
      System.out.println("drawn");
    } catch (UserException e) {
      System.out.println(e.getMessage());
    }
  }
}
