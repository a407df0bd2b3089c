package dev.garrison.sites.federation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.net.HostAndPort;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InvitationTest {
  @Test
  void isReadAsWrittenButNotWithinAMail(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("invitation");
    Invitation sent =
        Federation.create(folder.resolve("federation"), Clock.systemUTC())
            .invite("zurich", HostAndPort.fromParts("127.0.0.1", 7443), Duration.ofDays(1));
    sent.write(file);
    assertEquals(sent, Invitation.read(file));
    Files.writeString(file, "Here it is:\n" + Files.readString(file).replaceAll("(?m)^", "> "));
    String message = assertThrows(UserException.class, () -> Invitation.read(file)).getMessage();
    assertTrue(message.contains("quoting of a mail"), message);
  }

  @ParameterizedTest
  @CsvSource({
    "fingerprint, 00, does not have its fingerprint",
    "authority, cut, its authority is damaged",
    "address, 127.0.0.1, HOST:PORT",
    "expires, tomorrow, a time like"
  })
  void aDamagedFieldIsRefusedWithoutShowingTheToken(
      String key, String value, String reason, @TempDir Path folder) throws IOException {
    Path file = folder.resolve("invitation");
    Federation.create(folder.resolve("federation"), Clock.systemUTC())
        .invite("zurich", HostAndPort.fromParts("127.0.0.1", 7443), Duration.ofDays(1))
        .write(file);
    JsonObject json = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
    json.addProperty(key, value);
    Files.writeString(file, json.toString());
    String message = assertThrows(UserException.class, () -> Invitation.read(file)).getMessage();
    assertTrue(message.contains(reason), message);
    assertFalse(message.contains(json.get("token").getAsString()), message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "} token {"})
  void anotherFileIsRefused(String text, @TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("other"), text);
    String message = assertThrows(UserException.class, () -> Invitation.read(file)).getMessage();
    assertTrue(message.contains("is not an invitation"), message);
  }
}
