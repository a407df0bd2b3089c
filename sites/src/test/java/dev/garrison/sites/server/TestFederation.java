package dev.garrison.sites.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.io.Closer;
import com.google.common.net.HostAndPort;
import com.google.common.primitives.Bytes;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.MessageLite;
import dev.garrison.cluster.FixedTimeout;
import dev.garrison.cluster.RunSetup;
import dev.garrison.cluster.SharedSetup;
import dev.garrison.cluster.TestRuns;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.dial.Destination;
import dev.garrison.cluster.dial.Dialler;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.Enrolment;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.OneDnn;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.experiments.sites.SiteData;
import dev.garrison.sites.federation.Federation;
import dev.garrison.sites.federation.Invitation;
import dev.garrison.sites.member.MemberOptions;
import dev.garrison.sites.member.SiteClient;
import dev.garrison.sites.member.SitePolicy;
import dev.garrison.testing.FreePorts;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** A federation on a small table, with real sites in this process. */
public final class TestFederation implements AutoCloseable {
  public static final String TABLE = "a,b,ill\n1,2,yes\n2,1,no\n3,5,yes\n4,1,no\n5,9,yes\n";
  public static final int D = 6;
  public static final Duration LONG = Duration.ofMinutes(5);

  public final Path dir;
  public final Federation federation;
  public final PluginRegistry registry = TestRuns.registry();
  public Federated experiment;
  public final HostAndPort address = HostAndPort.fromParts("127.0.0.1", FreePorts.take(1)[0]);
  public final InetSocketAddress socket =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), address.getPort());
  public final List<String> notices = new CopyOnWriteArrayList<>();
  public final Closer closer = Closer.create();
  private final List<ManagedChannel> dialled = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  public TestFederation(Path dir) throws IOException {
    this.dir = dir;
    federation = Federation.create(dir.resolve("fed"), Clock.systemUTC());
    Schema schema =
        Experiment.create(registry, table(TABLE).set("label", "ill"), new Seed(0)).schema();
    Files.writeString(dir.resolve("schema.json"), schema.toJson());
    serve("model:jvm-logistic");
  }

  public void serve(String arguments) {
    PluginSpec spec =
        PluginSpec.parse("sites," + arguments).set("schema", dir.resolve("schema.json").toString());
    experiment = (Federated) Experiment.create(registry, spec, new Seed(0));
  }

  private PluginSpec table(String text) throws IOException {
    return PluginSpec.of("csv")
        .set("file", Files.writeString(Files.createTempFile(dir, "", ".csv"), text).toString());
  }

  /** The same folder, as it was used some days ago. */
  public Federation daysAgo(int days) throws IOException {
    return Federation.open(
        dir.resolve("fed"), Clock.offset(Clock.systemUTC(), Duration.ofDays(-days)));
  }

  public Invitation invite(String name) throws IOException {
    return federation.invite(name, address, Duration.ofDays(1));
  }

  /** A pool that does not listen yet; closed by the caller. */
  public SitePool pool(int seats, float momentum) throws IOException {
    return pool(
        seats,
        momentum,
        new SitePool.Patience(
            FixedTimeout.none(), 1, 1, () -> false, Optional.of(LONG), Optional.empty()));
  }

  public SitePool pool(int seats, float momentum, SitePool.Patience patience) throws IOException {
    WorkerSettings workers =
        new WorkerSettings(
            seats, ImmutableSet.of(), ImmutableSet.of(), Optional.empty(), momentum, new Seed(1));
    RunSetup run =
        new RunSetup(
            PluginSpec.of("sites"),
            ReplicaOptions.defaults(),
            workers,
            D,
            0,
            ChosenCodec.FLOAT32,
            new SharedSetup(experiment.fingerprint(), ImmutableMap.of(), Optional.empty()));
    return new SitePool(federation, run, experiment, OneDnn.byDefault(), patience);
  }

  public Future<Boolean> join(Invitation invitation, String home, String table) throws IOException {
    return join(invitation, home, table(table), MemberOptions.DEFAULTS);
  }

  public Future<Boolean> join(
      Invitation invitation, String home, PluginSpec data, MemberOptions options)
      throws IOException {
    return join(invitation, home, data, options, Optional.empty());
  }

  /** The same for a site that runs an attack, as a drill. */
  public Future<Boolean> join(
      Invitation invitation,
      String home,
      PluginSpec data,
      MemberOptions options,
      Optional<PluginSpec> attack)
      throws IOException {
    SitePolicy policy =
        new SitePolicy(registry, new SiteData(registry, data), 1000, false, false, attack);
    SiteClient site =
        new SiteClient(invitation, dir.resolve(home), policy, Optional.empty(), notices::add);
    closer.register(site::stop);
    return threads.submit(() -> site.run(Optional.of(LONG), options));
  }

  public Future<Boolean> join(Invitation invitation) throws IOException {
    return join(invitation, invitation.name(), TABLE);
  }

  public static void assertRefused(String reason, Future<Boolean> site) {
    String message =
        assertInstanceOf(
                UserException.class, assertThrows(ExecutionException.class, site::get).getCause())
            .getMessage();
    assertTrue(message.contains(reason), message);
    assertEquals(1, message.lines().count(), message);
  }

  /** Enrols without the network. */
  public Credentials enrol(Federation at, String name) throws IOException {
    Invitation invitation = at.invite(name, address, LONG);
    Enrolment key = new Enrolment();
    return new Credentials(
        invitation.authority(),
        at.enrol(invitation.token(), Base64.getDecoder().decode(key.request())),
        key.privateKey());
  }

  public ManagedChannel dial(Optional<Credentials> own) throws IOException {
    X509Certificate authority =
        TlsContexts.certificate(Files.readString(dir.resolve("fed/authority.pem")));
    ManagedChannel channel =
        Dialler.forFrames(
            new Destination(address, TlsContexts.trusting(authority, own, "")).channel());
    dialled.add(channel);
    closer.register(channel::shutdownNow);
    return channel;
  }

  /** Closes the dialled channels, as real sites do. A closing server waits a second for that. */
  public void hangUp() {
    dialled.forEach(ManagedChannel::shutdownNow);
  }

  /** A copy with some bytes changed or cut off. */
  public static byte[] mutated(byte[] valid, SplittableRandom random) {
    byte[] bytes =
        Arrays.copyOf(
            valid, random.nextInt(4) == 0 ? 1 + random.nextInt(valid.length) : valid.length);
    random
        .ints(1 + random.nextInt(2), 0, bytes.length)
        .forEach(at -> bytes[at] = (byte) random.nextInt());
    return bytes;
  }

  public static byte[] frame(MessageLite.Builder message) {
    return Bytes.concat(new byte[1], message.build().toByteArray());
  }

  @Override
  public void close() throws IOException {
    closer.close();
    threads.shutdown();
    Uninterruptibles.awaitTerminationUninterruptibly(threads);
    registry.close();
  }
}
