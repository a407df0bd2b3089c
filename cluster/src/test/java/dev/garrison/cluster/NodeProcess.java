package dev.garrison.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.garrison.cluster.tls.Credentials;
import dev.garrison.testing.OwnJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** A worker node in a process of its own, on a loopback port. */
public final class NodeProcess implements AutoCloseable {
  private static final String LISTENING = "listening on port ";

  private final Process process;
  private final int port;

  private NodeProcess(Process process, int port) {
    this.process = process;
    this.port = port;
  }

  /**
   * @param port 0 for a free one
   * @param credentials empty for plain text
   */
  public static NodeProcess start(int port, Optional<Credentials> credentials) throws IOException {
    return start(port, credentials, Path.of(""));
  }

  /**
   * @param folder that relative paths start from there
   */
  public static NodeProcess start(int port, Optional<Credentials> credentials, Path folder)
      throws IOException {
    return start(port, credentials, folder, Map.of());
  }

  /** The same with more variables in its environment. */
  public static NodeProcess start(
      int port, Optional<Credentials> credentials, Path folder, Map<String, String> environment)
      throws IOException {
    ProcessBuilder builder =
        OwnJvm.brief(
                WorkerNode.class, Integer.toString(port), credentials.isPresent() ? "tls" : "plain")
            .directory(folder.toAbsolutePath().toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().putAll(environment);
    Process process = builder.start();
    if (credentials.isPresent()) {
      credentials.get().write(process.getOutputStream());
      process.getOutputStream().flush();
    }
    BufferedReader out = process.inputReader(UTF_8);
    String line = out.readLine();
    while (line != null && !line.startsWith(LISTENING)) {
      line = out.readLine();
    }
    if (line == null) {
      process.destroyForcibly();
      throw new AssertionError("the node did not start");
    }
    return new NodeProcess(process, Integer.parseInt(line.substring(LISTENING.length())));
  }

  /** Its number. */
  public long pid() {
    return process.pid();
  }

  /** Where it listens. */
  public int port() {
    return port;
  }

  /** SIGKILL, and waits until it is gone. */
  public void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  @Override
  public void close() throws InterruptedException {
    kill();
  }
}
