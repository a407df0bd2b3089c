package dev.garrison.cluster.remote;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Sets;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.udp.DatagramCounts;
import dev.garrison.cluster.udp.DatagramFormat;
import dev.garrison.cluster.udp.DatagramReceiver;
import dev.garrison.cluster.udp.StrayCounts;
import dev.garrison.cluster.udp.UdpOptions;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** The socket at which a pool receives proposals as datagrams, if it does. Any thread. */
final class PoolDatagrams implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();

  private final Optional<UdpOptions> udp;
  private final Codec codec;
  private final Optional<DatagramReceiver> receiver;

  /** Receives on a free port if {@code port} is 0, or cannot be had. */
  PoolDatagrams(Optional<UdpOptions> udp, int port, Codec codec) {
    this.udp = udp;
    this.codec = codec;
    this.receiver = udp.map(options -> openReceiver(port));
  }

  private DatagramReceiver openReceiver(int port) {
    try {
      return DatagramReceiver.open(
          new InetSocketAddress(port), new DatagramFormat(DatagramFormat.DEFAULT_SIZE, codec));
    } catch (IOException e) {
      if (port != 0) {
        LOG.warn(
            "--udp: the server's port {} cannot be used: {}; taking a free one",
            port,
            Reason.of(e));
        return openReceiver(0);
      }
      throw UserException.option("udp", "no socket to receive datagrams on: " + Reason.of(e))
          .because(e);
    }
  }

  private boolean isSender(int worker) {
    return worker < udp.map(UdpOptions::workers).orElse(0);
  }

  Optional<DatagramAssembler> assembler(int worker, int dimension) {
    return receiver
        .filter(some -> isSender(worker))
        .map(some ->
            new DatagramAssembler(worker, some, udp.orElseThrow().fill(), codec, dimension));
  }

  Optional<DatagramSession> session(int node, Set<Integer> hosted) {
    ImmutableSet<Integer> senders = ImmutableSet.copyOf(Sets.filter(hosted, this::isSender));
    return receiver
        .filter(some -> !senders.isEmpty())
        .map(some -> new DatagramSession(some, node, senders, udp.orElseThrow().rate()));
  }

  long bytes() {
    return receiver.map(DatagramReceiver::bytes).orElse(0L);
  }

  ImmutableList<WorkerCounts> addTo(List<WorkerCounts> all) {
    ImmutableSortedMap<Integer, DatagramCounts> datagrams =
        receiver.map(DatagramReceiver::counts).orElse(ImmutableSortedMap.of());
    return IntStream.range(0, all.size())
        .mapToObj(worker ->
            datagrams.containsKey(worker)
                ? with(all.get(worker), datagrams.get(worker))
                : all.get(worker))
        .collect(ImmutableList.toImmutableList());
  }

  private static WorkerCounts with(WorkerCounts counts, DatagramCounts datagrams) {
    return new WorkerCounts(
        counts.onTime(),
        counts.late(),
        counts.missing(),
        counts.malformed() + datagrams.malformed(),
        datagrams.expected(),
        datagrams.lost());
  }

  private static void reportUnused(DatagramReceiver receiver) {
    long late = receiver.counts().values().stream().mapToLong(DatagramCounts::late).sum();
    if (late > 0) {
      LOG.warn(
          "udp: {} datagrams were not lost, but came too late to be used; the wait follows their lag, up to --step-timeout",
          late);
    }
    StrayCounts strays = receiver.strays();
    strays.warning().ifPresent(LOG::warn);
    if (strays.replayed() > 0) {
      LOG.info("udp: {} duplicates of datagrams were dropped", strays.replayed());
    }
  }

  @Override
  public void close() {
    receiver.ifPresent(some -> {
      reportUnused(some);
      some.close();
    });
  }
}
