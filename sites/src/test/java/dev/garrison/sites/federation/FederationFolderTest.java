package dev.garrison.sites.federation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.CertificateAuthority;
import dev.garrison.cluster.tls.Enrolment;
import dev.garrison.core.UserException;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FederationFolderTest {

  @TempDir private Path folder;
  private Federation federation;

  @BeforeEach
  void create() throws IOException {
    federation = Federation.create(folder, Clock.systemUTC());
  }

  @ParameterizedTest
  @ValueSource(strings = {"authority.pem", "authority-key.pem"})
  void aDamagedAuthorityIsNotReplaced(String name) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "damaged");
    assertRefused("restore the folder", this::create);
    assertEquals("damaged", Files.readString(file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"members.json", "authority.pem"})
  void aLostFileDoesNotCostTheKey(String name) throws IOException {
    String key = Files.readString(folder.resolve("authority-key.pem"));
    Files.delete(folder.resolve(name));
    assertRefused(name, this::create);
    assertEquals(key, Files.readString(folder.resolve("authority-key.pem")));
  }

  @Test
  void theKeyOfAnotherAuthorityIsRefusedWithARemedy() throws IOException {
    Files.writeString(
        folder.resolve("authority-key.pem"), CertificateAuthority.create("ab").privateKey());
    create();
    assertRefused("restore the folder", federation::serverCredentials);
  }

  @Test
  void anEnrolledSiteIsInvitedAgainOnlyOnceItIsRevoked() throws IOException {
    enrol(invite());
    List<Member> before = federation.members();
    assertRefused("has enrolled already", this::invite);
    assertEquals(before, federation.members());
    assertTrue(federation.revoke("zurich"));
    assertFalse(federation.revoke("zurich"));
    enrol(invite());
    assertEquals(List.of(true, false), federation.members().stream().map(Member::revoked).toList());
  }

  @Test
  void aRevokedInvitationEnrolsNobody() throws IOException {
    Invitation invitation = invite();
    federation.revoke("zurich");
    assertEquals(
        "PERMISSION_DENIED: this site was revoked; ask for a new invitation",
        assertThrows(StatusRuntimeException.class, () -> enrol(invitation)).getMessage());
    assertEquals(Optional.empty(), federation.members().get(0).key());
  }

  private Invitation invite() throws IOException {
    return federation.invite(
        "zurich", HostAndPort.fromParts("127.0.0.1", 7443), Duration.ofDays(1));
  }

  private void enrol(Invitation invitation) throws IOException {
    federation.enrol(invitation.token(), Base64.getDecoder().decode(new Enrolment().request()));
  }

  private static void assertRefused(String reason, Executable action) {
    String message = assertThrows(UserException.class, action).getMessage();
    assertTrue(message.contains(reason), message);
  }
}
