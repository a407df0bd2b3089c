package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.tls.CredentialStore;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RememberedHostsTest {
  private static final OptionValues ACCESS =
      OptionValues.none()
          .with("ssh", "ssh -p 2222")
          .with("install-dir", "/scratch/nodes")
          .with("env", List.of("A=1", "B=2"));

  private CredentialStore store;

  @BeforeEach
  void deploy(@TempDir Path clusters) {
    store = new CredentialStore(clusters, ClusterSpec.parse("{\"ps\":[\"127.0.0.1:1\"]}"));
    RememberedHosts.write(store, RememberedHosts.among(ACCESS.with("insecure", List.of())));
  }

  @Test
  void onlyTheWayToTheHostsReturns() {
    assertEquals(ACCESS, RememberedHosts.complete(store, OptionValues.none()));
  }

  @Test
  void theCommandReplacesIt() {
    OptionValues given = OptionValues.none().with("launcher", "local").with("install-dir", "here");
    assertEquals(given.with("env", List.of("A=1", "B=2")), RememberedHosts.complete(store, given));
  }

  @Test
  void aDeploymentWithoutSuchOptionsLeavesNone() {
    RememberedHosts.write(store, OptionValues.none());
    assertEquals(OptionValues.none(), RememberedHosts.complete(store, OptionValues.none()));
  }

  @Test
  void aFileThatOthersCanWriteIsRefused() throws IOException {
    Files.setPosixFilePermissions(
        store.folder().resolve("hosts.json"), PosixFilePermissions.fromString("rw-rw-rw-"));
    String message =
        assertThrows(
                UserException.class, () -> RememberedHosts.complete(store, OptionValues.none()))
            .getMessage();
    assertTrue(message.contains("others than its owner have access"), message);
  }
}
