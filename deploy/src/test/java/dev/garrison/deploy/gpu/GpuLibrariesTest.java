package dev.garrison.deploy.gpu;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import com.sun.net.httpserver.HttpServer;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Devices;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GpuLibrariesTest {
  private static final String JAR =
      "/maven/org/tensorflow/tensorflow-core-native/9.9/tensorflow-core-native-9.9-linux-x86_64-gpu.jar";
  private static final String WHEEL = "/files/nvidia_cuda_nvcc_cu12-1-py3-none-any.whl";
  private static final String PAGE = "/simple/nvidia-cuda-nvcc-cu12/";

  private final Map<String, byte[]> served = new ConcurrentHashMap<>();
  @TempDir private Path cache;
  private Path folder;
  private HttpServer mirror;
  private String address;
  private List<GpuArchive> archives;

  @BeforeEach
  void serve() throws IOException {
    folder = cache.resolve("tensorflow-9.9");
    archives =
        List.of(
            publish(JAR, "org/tensorflow/internal/c_api/linux-x86_64-gpu/libtensorflow_cc.so.2"),
            publish(WHEEL, "nvidia/cuda_nvcc/bin/ptxas"));
    served.put(PAGE, ("<a href=\"../.." + WHEEL + "#sha256=0\">a</a>").getBytes(UTF_8));
    mirror = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    mirror.createContext(
        "/",
        exchange -> {
          try (exchange) {
            byte[] body = served.getOrDefault(exchange.getRequestURI().getPath(), new byte[0]);
            exchange.sendResponseHeaders(body.length > 0 ? 200 : 404, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    mirror.start();
    address = "http://127.0.0.1:" + mirror.getAddress().getPort();
  }

  @AfterEach
  void stop() {
    mirror.stop(0);
  }

  @Test
  void theLibrariesAreLaidOutAsPipWouldAndOnlyOnce() throws IOException {
    install();
    served.clear();
    install();

    assertEquals("contents", Files.readString(folder.resolve("tensorflow/libtensorflow_cc.so.2")));
    assertTrue(Files.isExecutable(folder.resolve("nvidia/cuda_nvcc/bin/ptxas")));
    assertEquals(
        List.of(folder, cache.resolve("tensorflow-9.9.lock")),
        MoreFiles.listFiles(cache).stream().sorted().toList());
  }

  @Test
  void aChangedArchiveInstallsNothingAndTheNextAttemptGoesOn() throws IOException {
    byte[] right = served.put(WHEEL, zip("nvidia/other"));
    String refusal = assertThrows(UserException.class, this::install).getMessage();
    assertTrue(refusal.matches("nvidia_cuda_nvcc.*expected SHA-256.*--index-url"), refusal);
    assertFalse(Files.exists(folder));

    // As a killed process leaves it
    Path unpacked = Files.createDirectory(cache.resolve("tensorflow-9.9.downloads/unpacked.part"));
    Files.createFile(unpacked.resolve("half"));
    served.put(WHEEL, right);
    served.remove(JAR);
    install();

    assertTrue(Files.exists(folder.resolve("tensorflow/libtensorflow_cc.so.2")));
    assertFalse(Files.exists(folder.resolve("half")));
  }

  @Test
  void aMirrorWithoutTheWheelIsNamed() {
    served.put(PAGE, "<html></html>".getBytes(UTF_8));

    String refusal = assertThrows(UserException.class, this::install).getMessage();

    assertTrue(refusal.contains(address + PAGE + " has no link to it"), refusal);
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://me:secret@127.0.0.1/simple", "file:///simple", "http://", "a b"})
  void anAddressThatCannotBeUsedIsRefusedBeforeAnyDownload(String index) throws IOException {
    Map<String, String> environment = Map.of("PIP_INDEX_URL", index);

    assertEquals(
        2,
        GpuCommand.run(Optional.of(folder), environment, "install", "--maven-repository", address));
    assertEquals(List.of(), MoreFiles.listFiles(cache));
  }

  @Test
  void thePinnedArchivesAreForThisBuildsTensorFlow() throws IOException {
    Properties build = new Properties();
    String pom = "/META-INF/maven/org.tensorflow/tensorflow-core-native/pom.properties";
    try (var in = Devices.class.getResourceAsStream(pom)) {
      build.load(in);
    }

    assertEquals(
        "tensorflow-core-native-" + build.getProperty("version") + "-linux-x86_64-gpu.jar",
        GpuArchive.pinned().getFirst().name());
  }

  private void install() throws IOException {
    new GpuLibraries(folder)
        .install(
            archives,
            new Repositories(URI.create(address + "/maven/"), URI.create(address + "/simple/")));
  }

  private GpuArchive publish(String path, String entry) throws IOException {
    byte[] zip = zip(entry);
    served.put(path, zip);
    return new GpuArchive(
        Path.of(path).getFileName().toString(), Hashing.sha256().hashBytes(zip).toString());
  }

  private static byte[] zip(String entry) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream out = new ZipOutputStream(bytes)) {
      out.putNextEntry(new ZipEntry(entry));
      out.write("contents".getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }
}
