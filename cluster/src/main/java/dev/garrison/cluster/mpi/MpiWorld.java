package dev.garrison.cluster.mpi;

import com.google.common.base.Suppliers;
import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableList;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.dial.ThisHost;
import dev.garrison.cluster.node.Limits;
import dev.garrison.cluster.node.NodeHost;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Rank;
import dev.garrison.core.UserException;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * This process among the ranks of an MPI job. Rank 0 is the parameter server and talks to every
 * other rank; they talk to nobody else. One thread of its own makes all MPI calls. Any thread.
 */
public final class MpiWorld implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();
  private static final long SECOND = 1_000_000_000;

  /**
   * MPI can only be polled. Pauses grow with the quiet up to this, and leave the cores to the
   * workers.
   */
  private static final long LONGEST_PAUSE = 2_000_000;

  private static final int LEASE_SECONDS = 40;
  private static final int JOIN_MINUTES = 5;
  private static final Duration FAREWELL = Duration.ofSeconds(10);

  /** A process can join MPI only once. */
  private static final Supplier<MpiWorld> JOINED = Suppliers.memoize(MpiWorld::join);

  private final Thread thread;
  private final CompletableFuture<Rank> rank = new CompletableFuture<>();
  private final CountDownLatch over = new CountDownLatch(1);
  private final Map<Integer, RankLink> links = new HashMap<>();
  private volatile boolean closing;

  /**
   * @param library called in MPI's thread
   */
  MpiWorld(Supplier<Communicator> library) {
    thread = new Thread(() -> run(library), "mpi");
    thread.setDaemon(true);
    thread.start();
    try {
      rank.orTimeout(JOIN_MINUTES, TimeUnit.MINUTES).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof TimeoutException) {
        throw UserException.option(
                "MPI",
                "not all ranks have joined within %d minutes; see what the others say"
                    .formatted(JOIN_MINUTES))
            .because(e);
      }
      Throwables.throwIfUnchecked(e.getCause());
      throw e;
    }
  }

  /**
   * Joins the other ranks at the first call, and leaves them when the process ends.
   *
   * @throws UserException if no launcher started this process, or its library is missing
   */
  public static MpiWorld get() {
    return JOINED.get();
  }

  private static MpiWorld join() {
    Rank launched =
        Rank.of(System.getenv())
            .orElseThrow(() ->
                UserException.option(
                    "MPI",
                    "mpirun did not start this; give garrison deploy --MPI, or run mpirun -np N garrison task --MPI"));
    MpiWorld world = new MpiWorld(() -> new NativeMpi(System.getenv(), launched));
    Runtime.getRuntime().addShutdownHook(new Thread(world::close, "end of MPI"));
    return world;
  }

  /** Which rank this is. */
  public Rank rank() {
    return rank.join();
  }

  /** At rank 0: the ways to ranks 1, 2 and so on. */
  public ImmutableList<Route> routes() {
    return IntStream.range(1, rank().size())
        .<Route>mapToObj(other -> new RankRoute(other, links.get(other)))
        .collect(ImmutableList.toImmutableList());
  }

  private record RankRoute(int rank, RankLink link) implements Route {
    @Override
    public ManagedChannel channel() {
      link.problem()
          .ifPresent(problem -> {
            throw new UserException(problem);
          });
      if (!link.isReady()) {
        throw new UserException("it takes no messages");
      }
      return new RankChannel(link, ThisHost.name());
    }

    @Override
    public Optional<String> host() {
      return link.host();
    }

    @Override
    public String toString() {
      return "rank " + rank;
    }
  }

  /**
   * At any other rank: computes for rank 0 until that leaves or falls silent.
   *
   * @param registry of this installation
   */
  public void serve(PluginRegistry registry) {
    try (NodeHost host = new NodeHost(registry, Limits.DEFAULT)) {
      RankLink server = links.get(0);
      server.accept(open -> ServedCall.open(server, open, host));
      Uninterruptibles.awaitUninterruptibly(over);
    }
  }

  private void run(Supplier<Communicator> library) {
    try {
      Communicator mpi = library.get();
      IntStream others =
          mpi.rank().rank() == 0 ? IntStream.range(1, mpi.rank().size()) : IntStream.of(0);
      others.forEach(
          other -> links.put(other, new RankLink(other, () -> LockSupport.unpark(thread))));
      if (links.containsKey(0)) {
        // The first ping tells the server which ranks share a machine
        links.get(0).say(Envelope.Kind.PING, 0, ThisHost.name());
      }
      rank.complete(mpi.rank());
      pollUntil(
          mpi, () -> closing || (links.containsKey(0) && links.get(0).isOver(LEASE_SECONDS)), true);
      endCalls();
      leave(mpi);
    } catch (RuntimeException | Error e) {
      if (!rank.completeExceptionally(e)) {
        LOG.error("MPI failed", e);
        endCalls();
      }
    }
  }

  private void endCalls() {
    links.values().forEach(link -> link.endCalls("MPI has ended"));
    over.countDown();
  }

  /** MPI_Finalize waits for every rank, so it is left out unless all have said goodbye. */
  private void leave(Communicator mpi) {
    links.values().forEach(link -> link.say(Envelope.Kind.BYE, 0, ""));

    long start = System.nanoTime();
    pollUntil(
        mpi,
        () ->
            links.values().stream().allMatch(link -> link.hasLeft() || link.hasFailed())
                || System.nanoTime() - start > FAREWELL.toNanos() / 2,
        false);
    if (links.values().stream().allMatch(RankLink::hasLeft)) {
      mpi.finish();
    }
  }

  private void pollUntil(Communicator mpi, BooleanSupplier end, boolean pings) {
    long ticked = System.nanoTime();
    long busy = ticked;
    while (!end.getAsBoolean()) {
      boolean moved = false;
      for (RankLink link : links.values()) {
        moved |= link.poll(mpi);
      }
      long now = System.nanoTime();
      if (pings && now - ticked > SECOND) {
        ticked = now;
        links.values().forEach(RankLink::tick);
      }
      if (moved) {
        busy = now;
      } else {
        LockSupport.parkNanos(Math.min(LONGEST_PAUSE, (now - busy) / 16));
      }
    }
  }

  /** Says goodbye to the other ranks and leaves MPI, within ten seconds. */
  @Override
  public void close() {
    closing = true;
    Uninterruptibles.joinUninterruptibly(thread, FAREWELL);
  }
}
