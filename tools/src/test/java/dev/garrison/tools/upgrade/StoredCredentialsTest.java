package dev.garrison.tools.upgrade;

import static dev.garrison.tools.upgrade.KeyedFixtures.CLUSTER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.hash.HashCode;
import dev.garrison.cluster.tls.CredentialStore;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.ClusterSpec;
import dev.garrison.testing.Release;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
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
    Map<Path, HashCode> before = StoredFolder.contents(dir);

    CredentialStore store = new CredentialStore(dir, ClusterSpec.parse(CLUSTER));
    Credentials client = store.read(TaskId.CLIENT);
    assertEquals(before, StoredFolder.contents(dir));
    assertEquals(client.authority(), store.issue(new TaskId("workers", 0)).authority());
  }
}
