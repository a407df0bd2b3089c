package dev.garrison.runner.scenarios;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A user's model, which multiplies its outputs by factors from a library and from a file. */
public final class OwnNet {
  private static final String NET =
      """
      import com.google.common.collect.ImmutableList;
      import dev.garrison.core.*;
      import dev.garrison.experiments.*;
      import org.tensorflow.Operand;
      import org.tensorflow.types.TFloat32;

      @Plugin(name = "own-net", summary = "a scaled linear model")
      public final class Net implements Model {
        public boolean fits(DataShape data) { return true; }

        public ImmutableList<Weight> weights(DataShape data) {
          var shape = ImmutableList.of(data.features(), data.classes());
          return ImmutableList.of(new Weight("w", shape, Initializers.heNormal(4)));
        }

        public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> x) {
          var tf = pass.tf().withSubScope("scope" + Math.abs(System.nanoTime()));
          float factor = Library.factor() + new java.io.File("%s").length();
          return tf.math.mul(tf.linalg.matMul(x, pass.weight()), tf.constant(factor));
        }
      }
      """;

  private final Path folder;

  /** Compiles the model and its library into two class folders. */
  public OwnNet(Path folder) throws IOException {
    this.folder = folder;
    editLibrary("1");
    Path source =
        Files.writeString(folder.resolve("Net.java"), NET.formatted(folder.resolve("setting")));
    UserSources.compile(places().get(0), List.of(source, folder.resolve("Library.java")));
    Files.delete(places().get(0).resolve("Library.class"));
  }

  /** Returns the class folders of the model and of its library. */
  public List<Path> places() {
    return List.of(folder.resolve("net"), folder.resolve("library"));
  }

  /** Compiles the library with another expression for its factor. */
  public void editLibrary(String factor) throws IOException {
    UserSources.compile(
        places().get(1),
        List.of(
            Files.writeString(
                folder.resolve("Library.java"),
                "public class Library { public static float factor() { return %s; } }"
                    .formatted(factor))));
  }

  /** Changes the model's graph, but none of its classes. */
  public void editSetting() throws IOException {
    Files.writeString(folder.resolve("setting"), "x");
  }
}
