package dev.garrison.cluster.internal.federation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.net.HostAndPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InvitationTest {
  @Test
  void survivesAMail(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("invitation");
    Invitation sent =
        Federation.create(folder.resolve("federation"), Clock.systemUTC())
            .invite("zurich", HostAndPort.fromParts("127.0.0.1", 7443), Duration.ofDays(1));
    sent.write(file);
    String quoted = Files.readString(file).replace(' ', '\u00a0').replaceAll("(?m)^", "> > ");
    assertEquals(
        sent,
        Invitation.read(Files.writeString(file, "Here it is:\n" + quoted + "\n-- \nRegards\n")));
  }
}
