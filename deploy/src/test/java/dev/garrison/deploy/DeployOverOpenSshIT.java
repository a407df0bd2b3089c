package dev.garrison.deploy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** Over the server that most hosts have. */
@Tag("extras")
@Tag("gate")
class DeployOverOpenSshIT extends DeployContract {
  @Override
  SshServer server(Path files) throws IOException, InterruptedException {
    OpenSshServer.assumeInstalled();
    return new OpenSshServer(files);
  }
}
