package dev.garrison.tools.upgrade;

import static dev.garrison.tools.upgrade.KeyedFixtures.CLUSTER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.hash.HashCode;
import dev.garrison.cluster.tls.CredentialStore;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.ClusterSpec;
import dev.garrison.testing.Release;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StoredCredentialsTest {
  @TempDir private Path dir;

  @ParameterizedTest
  @MethodSource(Release.EACH)
  @Tag("gate")
  void thoseOfAReleaseAreReadUnchangedAndTheirAuthorityStillSigns(Release release)
      throws Exception {
    FreshKeys.restore(release, "credentials", dir, 0);
    assertReadAndSigning(dir);
  }

  @Test
  @Tag("extras")
  void soAreThoseThatTheLatestReleaseIssuesNow() throws Exception {
    Path clusters = dir.resolve("clusters");
    try (URLClassLoader release = Release.latest().classes()) {
      Class<?> spec = release.loadClass(ClusterSpec.class.getName());
      Class<?> slot = release.loadClass(TaskId.class.getName());
      Class<?> store = release.loadClass(CredentialStore.class.getName());
      Object cluster = spec.getMethod("parse", String.class).invoke(null, CLUSTER);
      store
          .getMethod("issue", slot)
          .invoke(
              store.getConstructor(Path.class, spec).newInstance(clusters, cluster),
              slot.getField("CLIENT").get(null));
    }
    assertReadAndSigning(clusters);
  }

  private static void assertReadAndSigning(Path clusters) throws IOException {
    Map<Path, HashCode> before = StoredFolder.contents(clusters);

    CredentialStore store = new CredentialStore(clusters, ClusterSpec.parse(CLUSTER));
    Credentials client = store.read(TaskId.CLIENT);
    assertEquals(before, StoredFolder.contents(clusters));
    assertEquals(client.authority(), store.issue(new TaskId("workers", 0)).authority());
  }
}
