package dev.garrison.runner.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;

/** Compiles sources as a user would, outside the project. */
public final class UserSources {
  private UserSources() {}

  /** Compiles the files into a class folder, and returns that. */
  public static Path compile(Path classes, List<Path> sources) {
    List<String> args =
        new ArrayList<>(
            List.of(
                "-d",
                classes.toString(),
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path")));
    sources.forEach(source -> args.add(source.toString()));
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, messages, messages, args.toArray(String[]::new));
    assertEquals(0, status, messages.toString(UTF_8));
    return classes;
  }
}
