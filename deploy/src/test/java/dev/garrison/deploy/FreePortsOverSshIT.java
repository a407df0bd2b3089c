package dev.garrison.deploy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FreePortsOverSshIT extends EngineSuite {
  @Test
  @Tag("long")
  void giveTheSameBits() throws Exception {
    try (SshServer ssh = new EmbeddedSshServer(folder.resolve("ssh"))) {
      assertSameBits(
          deploy(0, 0)
              + "--ssh '"
              + ssh.command()
              + "' --install-dir "
              + folder
              + "/installed --runner '"
              + THIRTY
              + "'");
    }
  }
}
