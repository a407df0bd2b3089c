package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.hash.Hashing;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.garrison.testing.Engines;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.RunningProgram;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A download over TLS, through a real proxy. */
@Tag("long")
@Tag("extras")
class TinyproxyTest {
  private static final String HOST = "127.0.0.2";
  private static final String PASSWORD = "password";

  @TempDir private Path folder;

  @Test
  void aDownloadIsTunnelled() throws Exception {
    Engines.assume("tinyproxy");
    byte[] content = {1, 2, 3};
    int port = FreePorts.take(1)[0];
    Path settings =
        Files.writeString(
            folder.resolve("conf"), "Listen 127.0.0.1\nPort " + port + "\nLogLevel Info\n");
    SSLContext usual = SSLContext.getDefault();
    SSLContext own = selfSigned();
    HttpsServer server = HttpsServer.create(new InetSocketAddress(HOST, 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(own));
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, content.length);
          exchange.getResponseBody().write(content);
          exchange.close();
        });
    server.start();
    try (RunningProgram proxy =
        new RunningProgram(new ProcessBuilder("tinyproxy", "-d", "-c", settings.toString()))) {
      SSLContext.setDefault(own);
      proxy.await("Accepting connections");
      String origin = HOST + ":" + server.getAddress().getPort();
      Path file = folder.resolve("file");
      new Download(Duration.ofMinutes(2), Map.of("https_proxy", "http://127.0.0.1:" + port))
          .fetch(
              URI.create("https://" + origin + "/file"),
              file,
              Checksum.ofFile(Hashing.sha256().hashBytes(content).toString()));
      assertArrayEquals(content, Files.readAllBytes(file));
      proxy.await("CONNECT " + origin);
    } finally {
      SSLContext.setDefault(usual);
      server.stop(0);
    }
  }

  private SSLContext selfSigned() throws Exception {
    Path file = folder.resolve("keys");
    Outcome made =
        Outcome.of(
            new ProcessBuilder(
                System.getProperty("java.home") + "/bin/keytool",
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=test",
                "-ext",
                "san=ip:" + HOST,
                "-keystore",
                file.toString(),
                "-storepass",
                PASSWORD));
    assertEquals(0, made.status(), made.err());
    KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, PASSWORD.toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }
}
