package dev.garrison.sites.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.cluster.FixedTimeout;
import dev.garrison.cluster.accounts.StuckThread;
import dev.garrison.cluster.remote.RemotePool;
import dev.garrison.cluster.sites.proto.Joined;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.experiments.Parameters;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

@Tag("gate")
@Timeout(600)
class DelayedServerTest {
  @Test
  void noScoreIsLateWhileTheServerIsBehind(@TempDir Path dir) throws Exception {
    // Longer than the clock takes to notice a thread that is behind
    Optional<Duration> longestWait = Optional.of(Duration.ofMillis(300));
    SitePool.Patience patience =
        new SitePool.Patience(
            FixedTimeout.none(), 1, 1, () -> false, longestWait, Optional.empty());
    try (TestFederation sites = new TestFederation(dir);
        SitePool pool = sites.pool(1, 0, patience);
        StuckThread behind = new StuckThread();
        Parameters model = Parameters.copyOf(new float[TestFederation.D])) {
      pool.listen(sites.socket, 0);
      ScriptedSite site =
          new ScriptedSite(
              sites.dial(Optional.of(sites.enrol(sites.federation, "a"))), ScriptedSite.hello());
      site.join(Joined.newBuilder());
      // The pool's own wait for sites is as short as that for scores
      while (pool.attendance().present().isEmpty()) {
        Thread.onSpinWait();
      }
      pool.awaitReady(TestFederation.LONG);
      var links =
          (RemotePool)
              ReflectionSupport.tryToReadFieldValue(SitePool.class.getDeclaredField("pool"), pool)
                  .get();
      links.clock().watch(behind);
      var scores = CompletableFuture.supplyAsync(() -> pool.namedScores(0, model));
      assertThrows(TimeoutException.class, () -> scores.get(900, TimeUnit.MILLISECONDS));
      site.score(Evaluated.newBuilder());
      assertEquals(1, scores.get().size());
      sites.hangUp();
    }
  }
}
