package dev.garrison.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.io.MoreFiles;
import com.google.common.net.HostAndPort;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.AdaptiveTimeout;
import dev.garrison.cluster.RunSetup;
import dev.garrison.cluster.SharedSetup;
import dev.garrison.cluster.TestRuns;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.dial.Dialler;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.pools.RunUpdates;
import dev.garrison.cluster.remote.DataOffer;
import dev.garrison.cluster.remote.RemotePool;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.cluster.wire.FileLists;
import dev.garrison.cluster.wire.proto.FileList;
import dev.garrison.cluster.wire.proto.ListedFile;
import dev.garrison.cluster.wire.proto.Open;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.OneDnn;
import dev.garrison.experiments.ReplicaOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real server and node. The run names a path that is not there, as on another machine. */
@Timeout(600)
@Tag("gate")
class NodeFilesTest {
  /** Longer than one part. */
  private static final String TABLE =
      "x,y\n"
          + "1.00000000000000000000000000000,a\n2.00000000000000000000000000000,b\n".repeat(2100);

  @TempDir private Path folder;
  private final PluginRegistry registry = TestRuns.registry();
  private final List<String> sent = new CopyOnWriteArrayList<>();
  private Path table;
  private String label = "y";
  private int dimension = 4;
  private Path cache;
  private DataFingerprint fingerprint;
  private NodeServer node;

  @BeforeEach
  void startNode() throws IOException {
    table = Files.writeString(folder.resolve("table.csv"), TABLE);
    fingerprint = Experiment.create(registry, csv(table), new Seed(1)).fingerprint();
    cache = folder.resolve("cache");
    node =
        new NodeServer(
            new NodeHost(registry, Limits.DEFAULT, cache),
            new NodeOptions(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Optional.empty(),
                ImmutableList.of(),
                new TaskId("ps", 0),
                Limits.DEFAULT));
  }

  @AfterEach
  void stopNode() {
    node.close();
    registry.close();
  }

  private PluginSpec csv(Object file) {
    return PluginSpec.of("csv")
        .set("file", file.toString())
        .set("label", label)
        .set("missing", "mean");
  }

  private DataOffer offer() {
    return DataOffer.of(Map.of("file", table.toString()), sent::add);
  }

  private void open(Object file, DataOffer offer) {
    RunSetup run =
        new RunSetup(
            csv(file),
            ReplicaOptions.defaults(),
            new WorkerSettings(
                1, ImmutableSet.of(), ImmutableSet.of(), Optional.empty(), 0, new Seed(1)),
            dimension,
            0,
            ChosenCodec.FLOAT32,
            new SharedSetup(fingerprint, ImmutableMap.of(), Optional.empty()));
    Route route =
        new Dialler(
            new NodeAddress(
                new TaskId("workers", 0), HostAndPort.fromParts("127.0.0.1", node.port())),
            Optional.empty());
    try (RemotePool pool =
        new RemotePool(
            ImmutableList.of(route),
            run,
            RunUpdates.of(run),
            new AdaptiveTimeout(),
            1,
            0,
            Optional.empty(),
            () -> false,
            Optional.of(Duration.ofMinutes(1)),
            Optional.empty(),
            OneDnn.byDefault(),
            false,
            0,
            offer)) {
      pool.awaitReady(Duration.ZERO);
    }
  }

  private void assertRefused(String expected, DataOffer offer) {
    String message =
        assertThrows(UserException.class, () -> open("absent.csv", offer)).getMessage();
    assertTrue(message.contains(expected), message);
  }

  @Test
  void aTableIsSentOnceUnlessItsCopyIsDamaged() throws IOException {
    open("absent.csv", offer());
    open("renamed.csv", offer());
    assertEquals(List.of(table + ", to 1 node"), sent);
    Path copy = Iterables.getOnlyElement(MoreFiles.listFiles(cache));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(copy)));
    Files.writeString(copy, TABLE.replace('1', '3'));
    open("absent.csv", offer());
    assertEquals(2, sent.size());
    assertEquals(TABLE, Files.readString(copy));
  }

  @Test
  void theNodesOwnFileIsUsedIfItIsTheSameAndNeverOverwritten() throws IOException {
    open(table, offer());
    assertFalse(Files.exists(cache));
    Path stale = Files.writeString(folder.resolve("stale.csv"), "x,y\n");
    open(stale, offer());
    assertEquals(1, sent.size());
    assertEquals("x,y\n", Files.readString(stale));
  }

  @Test
  void withoutAnOfferTheNodeSaysWhereItLooked() {
    assertRefused(
        "does not send it; copy it to " + Path.of("absent.csv").toAbsolutePath(), DataOffer.none());
    assertFalse(Files.exists(cache));
  }

  @Test
  void aTableThatChangesAtTheServerIsRefused() throws IOException {
    DataOffer offer = offer();
    Files.writeString(table, TABLE.replace('1', '3'));
    assertRefused("absent.csv: was changed or removed at the server", offer);
    Files.delete(table);
    assertRefused("absent.csv: was changed or removed at the server", offer);
    node.close();
    assertEquals(List.of(), MoreFiles.listFiles(cache));
  }

  @Test
  void aCacheThatCannotBeWrittenMattersOnlyWithoutAnEquivalentFile() throws IOException {
    Files.createFile(cache);
    assertRefused("cannot be stored in " + cache, offer());
    open(Files.writeString(folder.resolve("windows.csv"), TABLE.replace("\n", "\r\n")), offer());
  }

  @Test
  void aRelativePathIsAlsoTriedInTheServersFolderButNotBySites() {
    Open open = Open.newBuilder().setServerFolder(folder.toString()).build();
    assertEquals(
        csv(table), new NodeFiles(registry, Optional.of(cache)).locate(csv("table.csv"), open));
    assertEquals(
        csv("table.csv"), new NodeFiles(registry, Optional.empty()).locate(csv("table.csv"), open));
  }

  @Test
  void aFolderArrivesWithItsNamesAndWithoutItsHiddenFiles() throws IOException {
    Path year = Files.createDirectories(folder.resolve("parts/year=2024"));
    for (String name : List.of("a", "c", ".secret")) {
      Files.writeString(year.resolve(name), name);
    }
    Files.createFile(year.resolve("b"));
    try (CachedCopy copy =
        new CachedCopy(cache, "parts", FileLists.of(year.getParent()).orElseThrow())) {
      copy.begin();
      assertFalse(copy.add(ByteString.copyFromUtf8("a")));
      assertTrue(copy.add(ByteString.copyFromUtf8("c")));
      assertEquals(
          Set.of("a", "b", "c"), Set.of(copy.place().resolve("year=2024").toFile().list()));
    }
  }

  @Test
  void aListThatLeavesTheCacheOrIsTooLargeIsRefused() {
    Map.of("../a", 1L, folder + "/a", 1L, "a/../../b", 1L, "large", (1L << 30) + 1, "negative", -1L)
        .forEach((name, size) -> {
          FileList list =
              FileList.newBuilder()
                  .addFiles(ListedFile.newBuilder().setName(name).setSize(size))
                  .build();
          assertThrows(UserException.class, () -> new CachedCopy(cache, "parts", list), name);
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"pandas.parquet", "spark", "openpyxl.xlsx"})
  void parquetAndWorkbooksTravelToo(String name) {
    table = Path.of("../experiments/src/test/resources/formats", name);
    label = "city";
    Experiment experiment = Experiment.create(registry, csv(table), new Seed(1));
    fingerprint = experiment.fingerprint();
    DataShape shape = experiment.train().shape();
    dimension = (shape.input().get(0) + 1) * shape.classes();
    open(name, offer());
    assertEquals(List.of(table + ", to 1 node"), sent);
  }
}
