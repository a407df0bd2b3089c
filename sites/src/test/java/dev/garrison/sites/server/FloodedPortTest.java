package dev.garrison.sites.server;

import com.google.protobuf.ByteString;
import dev.garrison.cluster.listen.Listener;
import dev.garrison.cluster.listen.ManyAddresses;
import dev.garrison.cluster.sites.proto.EnrolRequest;
import dev.garrison.cluster.tls.Enrolment;
import dev.garrison.sites.federation.SiteMethods;
import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Timeout(600)
class FloodedPortTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFloodSparesTheAddressFromWhichASiteHasEnrolledOrCalled(boolean enrols, @TempDir Path dir)
      throws IOException {
    try (TestFederation sites = new TestFederation(dir);
        SitePool pool = sites.pool(1, 0)) {
      pool.listen(sites.socket, 0);
      if (enrols) {
        EnrolRequest request =
            EnrolRequest.newBuilder()
                .setToken(sites.invite("a").token())
                .setPublicKey(
                    ByteString.copyFrom(Base64.getDecoder().decode(new Enrolment().request())))
                .build();
        ClientCalls.blockingUnaryCall(
            sites.dial(Optional.empty()),
            SiteMethods.ENROL,
            CallOptions.DEFAULT,
            request.toByteArray());
      } else {
        new TappedSite(sites, sites.enrol(sites.federation, "a"), true).close();
      }
      sites.hangUp();
      ManyAddresses.assertDisplaceOnlyEachOther(sites.socket.getPort(), Listener.STRANGERS + 2);
    }
  }
}
