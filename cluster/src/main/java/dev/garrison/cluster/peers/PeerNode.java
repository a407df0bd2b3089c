package dev.garrison.cluster.peers;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.Neighbours;
import dev.garrison.cluster.RowBuffers;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.listen.ListenAddress;
import dev.garrison.cluster.listen.Listener;
import dev.garrison.cluster.peers.proto.Hello;
import dev.garrison.cluster.peers.proto.ToPeer;
import dev.garrison.cluster.tls.LoopbackPolicy;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.FrameMarshaller;
import dev.garrison.cluster.wire.NodeMethod;
import dev.garrison.cluster.wire.PieceSource;
import dev.garrison.core.process.Daemons;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A node among its neighbours: it listens to those with greater ids, and dials the others. A
 * connection that ends is made again.
 */
public final class PeerNode implements Neighbours {
  /** The widest flow-control window in bytes: enough for a fast connection over a long distance. */
  private static final int MAX_WINDOW = 4 << 20;

  private static final int MIN_WINDOW = 1 << 16;

  /** Vectors that the window holds. Their frames are charged before the node takes them. */
  private static final int WINDOW_VECTORS = 1024;

  /** Bytes that gRPC may buffer ahead of the network. */
  static final int AHEAD = 1 << 20;

  private static final long END_SECONDS = 5;

  /** How long a connection may be open before it says whose it is. */
  private static final long GREETING_SECONDS = 10;

  private static final Logger LOG = LogManager.getLogger();

  private static final String OTHER_VERSION = "has another version of Garrison";
  private static final String OTHER_TASK =
      "trains something else; give all nodes the same options but --node";

  private final PeerSetup setup;
  private final SchemaCheck schemas;
  private final News news = new News();
  private final ImmutableSortedMap<Integer, PeerLink> links;
  private final RowBuffers<Payload> rows;
  private final ScheduledExecutorService clock;
  private final List<PeerCaller> callers = new ArrayList<>();
  private Optional<Listener> listener = Optional.empty();
  private Optional<Server> server = Optional.empty();
  private volatile boolean leaving;

  /** Neighbours that have another task or version, which is said once. */
  private final Set<Integer> strangers = ConcurrentHashMap.newKeySet();

  private PeerNode(PeerSetup setup) throws IOException {
    this.setup = setup;
    this.schemas = new SchemaCheck(setup);
    this.rows = new RowBuffers<>(() -> setup.codec().payload(setup.dimension()));
    this.links =
        ImmutableSortedMap.copyOf(
            Maps.transformEntries(
                setup.neighbours(), (id, address) -> link("node %d (%s)".formatted(id, address))));
    this.clock = Executors.newSingleThreadScheduledExecutor(Daemons.named("peer-dialler"));
    try {
      // First: a neighbour's address may be refused
      setup
          .neighbours()
          .headMap(setup.node())
          .forEach((id, address) -> callers.add(caller(id, address)));
      listen();
    } catch (IOException | RuntimeException e) {
      stop();
      throw e;
    }
    callers.forEach(PeerCaller::dial);
  }

  private PeerLink link(String name) {
    return new PeerLink(
        name, new Account(() -> name), new Mailbox(setup.dimension(), setup.codec()), news);
  }

  private int window() {
    long vectors = WINDOW_VECTORS * setup.codec().vectorBytes(setup.dimension());
    return Math.clamp(vectors, MIN_WINDOW, MAX_WINDOW);
  }

  private void listen() throws IOException {
    Listener threads =
        Listener.forPeers(
            links.size(), session -> dialling(TlsContexts.slot(session)).map(PeerLink::account));
    listener = Optional.of(threads);
    Optional<SslContext> tls =
        setup.credentials().map(own -> TlsContexts.server(own, slot -> dialling(slot).isPresent()));
    NettyServerBuilder builder =
        threads
            .at(ListenAddress.of(setup.address()), tls)
            .addService(
                ServerServiceDefinition.builder(PeerMethod.SERVICE)
                    .addMethod(PeerMethod.TALK, (call, headers) -> accept(call))
                    .build())
            // Callbacks only copy values and count
            .directExecutor()
            .decompressorRegistry(NodeMethod.uncompressed())
            .maxInboundMessageSize(FrameMarshaller.LONGEST)
            .maxConcurrentCallsPerConnection(1)
            .flowControlWindow(window());
    Server built = builder.build();
    server = Optional.of(built);
    built.start();
  }

  /**
   * Begins to listen and to dial.
   *
   * @throws dev.garrison.core.UserException if there are no credentials and other machines can
   *     reach the address
   * @throws IOException if the address is not this machine's, or the port is taken
   */
  public static PeerNode open(PeerSetup setup) throws IOException {
    if (setup.credentials().isEmpty()) {
      LoopbackPolicy.check(ListenAddress.of(setup.address()));
    }
    return new PeerNode(setup);
  }

  private PeerCaller caller(int id, NodeAddress address) {
    return new PeerCaller(
        address,
        setup.credentials(),
        links.get(id).account(),
        window(),
        hello(),
        (line, hello) -> {
          check(hello.getNode() == id, "it says that it is node " + hello.getNode());
          return join(line, hello);
        },
        clock);
  }

  private Hello hello() {
    return Hello.newBuilder()
        .setProtocol(PeerMethod.PROTOCOL)
        .setNode(setup.node())
        .setAgreement(ByteString.fromHex(setup.agreement()))
        .build();
  }

  /** Returns the neighbour in a slot, if it is one of those that dial this node. */
  private Optional<PeerLink> dialling(TaskId slot) {
    return setup.neighbours().tailMap(setup.node()).entrySet().stream()
        .filter(neighbour -> neighbour.getValue().slot().equals(slot))
        .findFirst()
        .map(neighbour -> links.get(neighbour.getKey()));
  }

  private ServerCall.Listener<Frame<ToPeer>> accept(ServerCall<Frame<ToPeer>, Frame<ToPeer>> call) {
    Optional<TaskId> slot =
        Optional.ofNullable(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION))
            .map(TlsContexts::slot);
    if (leaving) {
      call.close(Status.UNAVAILABLE.withDescription("it has made all its rounds"), new Metadata());
      return new ServerCall.Listener<>() {};
    }
    call.setOnReadyThreshold(AHEAD);
    call.sendHeaders(new Metadata());
    PeerLine line =
        new PeerLine(
            new AcceptedCall(call),
            (own, hello) -> {
              // No sooner: a caller that differs cancels the call, and its greeting could be lost
              own.greet(hello());
              NodeAddress known = setup.neighbours().tailMap(setup.node()).get(hello.getNode());
              check(
                  known != null && slot.map(known.slot()::equals).orElse(true),
                  "it says that it is node " + hello.getNode());
              PeerLink link = join(own, hello);
              listener.orElseThrow().assign(call, link.account());
              return link;
            });
    line.request();
    try {
      clock.schedule(line::cutUnlessGreeted, GREETING_SECONDS, TimeUnit.SECONDS);
    } catch (RejectedExecutionException e) {
      line.cut(Status.UNAVAILABLE);
    }
    return new AcceptedCall.Listener(line);
  }

  private PeerLink join(PeerLine line, Hello hello) throws BreachException {
    boolean sameVersion = hello.getProtocol() == PeerMethod.PROTOCOL;
    boolean sameTask = hello.getAgreement().equals(hello().getAgreement());
    String problem =
        !sameVersion
            ? OTHER_VERSION
            : schemas.matches(hello.getNode(), hello.getAgreement())
                ? OTHER_TASK
                : SchemaCheck.DIFFERS;
    if (!(sameVersion && sameTask) && strangers.add(hello.getNode())) {
      LOG.warn(
          "node {} ({}) {}", hello.getNode(), setup.neighbours().get(hello.getNode()), problem);
    }
    check(sameVersion && sameTask, problem);
    PeerLink link = links.get(hello.getNode());
    link.join(line);
    return link;
  }

  private static void check(boolean fine, String problem) throws BreachException {
    if (!fine) {
      throw new BreachException(problem);
    }
  }

  @Override
  public void awaitAll(int radius, Duration patience, boolean alone, BooleanSupplier stop) {
    awaitAll(radius, patience, alone, Optional.empty(), stop);
  }

  @Override
  public void awaitAll(
      int radius,
      Duration patience,
      boolean alone,
      Optional<Duration> limit,
      BooleanSupplier stop) {
    new CommonStart(links.values(), news, radius)
        .await(
            patience,
            alone && limit.isEmpty(),
            limit,
            () -> stop.getAsBoolean() || schemas.isHopeless());
    schemas.refuseIfAllDiffer();
  }

  @Override
  public boolean isThere(int neighbour) {
    return links.get(neighbour).line().isPresent();
  }

  @Override
  public long connections(int neighbour) {
    return links.get(neighbour).connections();
  }

  @Override
  public boolean isDone(int neighbour) {
    return links.get(neighbour).isDone();
  }

  @Override
  public int say(long step, boolean asks, float[] values, int... neighbours) {
    Payload row = rows.take();
    setup.codec().code(values, row);
    PieceSource source = PieceSource.of(setup.codec(), row);
    // One for this method, so that it is not given back before all have been tried
    AtomicInteger users = new AtomicInteger(1);
    Runnable done =
        () -> {
          if (users.decrementAndGet() == 0) {
            rows.give(row);
          }
        };
    int sent = 0;
    int channel = asks ? PeerMethod.ASKED : PeerMethod.SAID;
    for (int neighbour : neighbours) {
      Optional<PeerLine> line = links.get(neighbour).line();
      users.incrementAndGet();
      if (line.isPresent() && line.get().send(channel, step, source, setup.dimension(), done)) {
        sent++;
      } else {
        done.run();
      }
    }
    done.run();
    return sent;
  }

  @Override
  public void sayWaiting(long round) {
    links.values().forEach(link -> link.line().ifPresent(line -> line.sayWaiting(round)));
  }

  @Override
  public long waitedIn(int neighbour) {
    return links.get(neighbour).waitedIn();
  }

  @Override
  public void sayGarbage(byte[] bytes, int... neighbours) {
    for (int neighbour : neighbours) {
      links.get(neighbour).line().ifPresent(line -> line.sendRaw(bytes));
    }
  }

  @Override
  public Optional<Message> hear(int neighbour) {
    return links.get(neighbour).hear();
  }

  @Override
  public boolean awaitNews(Duration patience) {
    return news.await(patience.toNanos());
  }

  @Override
  public long malformed(int neighbour) {
    return links.get(neighbour).malformed();
  }

  @Override
  public TrafficCounts traffic() {
    return links.values().stream()
        .map(PeerLink::traffic)
        .reduce(TrafficCounts.NONE, TrafficCounts::plus);
  }

  @Override
  public void close() {
    leaving = true;
    callers.forEach(PeerCaller::stop);
    links.values().forEach(PeerLink::farewell);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(END_SECONDS);
    while (links.keySet().stream().anyMatch(this::isThere)
        && System.nanoTime() < end
        && !Thread.currentThread().isInterrupted()) {
      news.await(end - System.nanoTime());
    }
    stop();
  }

  private void stop() {
    clock.shutdownNow();
    callers.forEach(PeerCaller::close);
    server.ifPresent(PeerNode::end);
    listener.ifPresent(Listener::close);
  }

  private static void end(Server server) {
    server.shutdownNow();
    try {
      server.awaitTermination(END_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
