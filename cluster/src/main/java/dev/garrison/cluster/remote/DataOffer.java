package dev.garrison.cluster.remote;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterators;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.io.MoreFiles;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.wire.FileLists;
import dev.garrison.cluster.wire.proto.FileList;
import dev.garrison.cluster.wire.proto.FilePart;
import dev.garrison.cluster.wire.proto.ListedFile;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.core.Reason;
import dev.garrison.core.UserPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** The files that a server sends to nodes that lack them. A node can get no others. Any thread. */
public final class DataOffer {
  private static final Logger LOG = LogManager.getLogger();

  private record Offered(Path place, FileList list) {}

  private final ImmutableMap<String, Offered> byArgument;
  private final Consumer<String> note;

  @GuardedBy("this")
  private final SetMultimap<String, Path> sentByNode = LinkedHashMultimap.create();

  private DataOffer(Map<String, Offered> byArgument, Consumer<String> note) {
    this.byArgument = ImmutableMap.copyOf(byArgument);
    this.note = note;
  }

  /** Offers nothing. */
  public static DataOffer none() {
    return new DataOffer(Map.of(), line -> {});
  }

  /**
   * Hashes the files that some arguments of an experiment name, and logs what nodes may get.
   *
   * @param note gets a line on all that has been sent, whenever that grows
   */
  public static DataOffer of(Map<String, String> arguments, Consumer<String> note) {
    Map<String, Offered> all = new LinkedHashMap<>();
    arguments.forEach((argument, text) -> {
      Path place = UserPath.parse(text);
      try {
        FileLists.of(place)
            .ifPresentOrElse(
                list -> all.put(argument, new Offered(place, list)),
                () ->
                    LOG.info(
                        "every node needs its own {}, since only up to {} are sent",
                        place,
                        FileLists.LIMITS));
      } catch (IOException e) {
        LOG.warn("every node needs its own {}, since it cannot be sent: {}", place, Reason.of(e));
      }
    });
    if (!all.isEmpty()) {
      LOG.info(
          "nodes that lack {} receive a whole copy, and keep it; --no-send-data forbids that",
          names(all.values().stream().map(Offered::place)));
    }
    return new DataOffer(all, note);
  }

  private static String names(Stream<Path> places) {
    return places.distinct().map(Path::toString).collect(Collectors.joining(", "));
  }

  Map<String, FileList> lists() {
    return Maps.transformValues(byArgument, Offered::list);
  }

  /**
   * The messages that answer a node, each read when it is sent; empty if the request is invalid.
   */
  Optional<Iterator<ToNode>> answer(Route node, List<String> arguments) {
    if (arguments.isEmpty()
        || !byArgument.keySet().containsAll(arguments)
        || Set.copyOf(arguments).size() < arguments.size()) {
      return Optional.empty();
    }
    List<Iterator<ToNode>> files = new ArrayList<>();
    for (String argument : arguments) {
      Offered wanted = byArgument.get(argument);
      noteSent(node, wanted);
      for (ListedFile file : wanted.list().getFilesList()) {
        Path path = wanted.place().resolve(file.getName());
        files.add(
            LongStream.iterate(0, from -> from < file.getSize(), from -> from + Connection.PART)
                .mapToObj(
                    from -> part(path, from, Math.min(Connection.PART, file.getSize() - from)))
                .iterator());
      }
    }
    return Optional.of(Iterators.concat(files.iterator()));
  }

  private synchronized void noteSent(Route node, Offered wanted) {
    if (sentByNode.put(node.toString(), wanted.place())) {
      LOG.info("{}: sending {}, {} bytes", node, wanted.place(), FileLists.bytes(wanted.list()));
      int nodes = sentByNode.keySet().size();
      note.accept(
          "%s, to %d %s"
              .formatted(
                  names(sentByNode.values().stream()), nodes, nodes == 1 ? "node" : "nodes"));
    }
  }

  private static ToNode part(Path file, long from, long length) {
    FilePart.Builder part = FilePart.newBuilder();
    try {
      part.setContents(
          ByteString.copyFrom(MoreFiles.asByteSource(file).slice(from, length).read()));
    } catch (IOException e) {
      // The empty part makes the node refuse the run, which tells the user
      LOG.debug("{} cannot be read", file, e);
    }
    return ToNode.newBuilder().setFilePart(part).build();
  }
}
