package dev.garrison.cluster.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.net.HostAndPort;
import dev.garrison.cluster.dial.Dialler;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.tls.TaskId;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataOfferTest {
  @TempDir private Path folder;

  @Test
  void aNodeGetsOnlyWhatIsOfferedAndEachOfferOnce() throws IOException {
    Route node =
        new Dialler(
            new NodeAddress(new TaskId("workers", 0), HostAndPort.fromParts("127.0.0.1", 1)),
            Optional.empty());
    String table = Files.writeString(folder.resolve("table.csv"), "x,y").toString();
    DataOffer offer = DataOffer.of(Map.of("file", table), line -> {});
    assertEquals(
        "x,y",
        offer
            .answer(node, List.of("file"))
            .orElseThrow()
            .next()
            .getFilePart()
            .getContents()
            .toStringUtf8());
    assertEquals(Optional.empty(), offer.answer(node, List.of("file", "file")));
    assertEquals(Optional.empty(), offer.answer(node, List.of(table)));
    assertEquals(Optional.empty(), DataOffer.none().answer(node, List.of("file")));
  }

  @Test
  void aLargeTableIsNotOffered() throws IOException {
    String table = folder.resolve("table.csv").toString();
    try (RandomAccessFile sparse = new RandomAccessFile(table, "rw")) {
      sparse.setLength((1L << 30) + 1);
    }
    assertEquals(Map.of(), DataOffer.of(Map.of("file", table), line -> {}).lists());
  }
}
