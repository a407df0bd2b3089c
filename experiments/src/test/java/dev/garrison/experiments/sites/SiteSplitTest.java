package dev.garrison.experiments.sites;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Sets;
import dev.garrison.experiments.datasets.Split;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SiteSplitTest extends SiteTables {
  @Test
  void aSiteSplitsAsItsRehearsalDoesEvenAmongEqualRows() throws IOException {
    Path file = table("twice.csv", "age,sex,ill", 300, k -> patient(k % 50));
    Split rehearsed = data(file).read(schema());
    for (int run = 0; run < 2; run++) {
      assertEquals(rows(rehearsed.train()), rows(atSite(file).train()));
      assertEquals(rows(rehearsed.test()), rows(atSite(file).test()));
    }
  }

  @Test
  void rowsKeepTheirSideAsTheTableGrowsShrinksAndIsReordered() throws IOException {
    Set<String> train = new HashSet<>(rows(atSite(patients(300)).train()));
    assertEquals(
        48,
        rows(atSite(patients(301), "split:random").test()).stream().filter(train::contains).count(),
        "the control");
    Set<String> test = new HashSet<>();
    for (int size : new int[] {300, 301, 49, 600}) {
      Split now = atSite(table("later.csv", "age,sex,ill", size, k -> patient(size - 1 - k)));
      assertEquals(size, now.train().size() + now.test().size());
      train.addAll(rows(now.train()));
      test.addAll(rows(now.test()));
    }
    assertEquals(Set.of(), Sets.intersection(train, test));
    // Three deviations of the 300 added rows' binomial count
    assertEquals(120.0, test.size(), 21.0);
  }

  @Test
  void aMappingMovesNoRow() throws IOException {
    List<String> before = rows(atSite(patients(100)).test());
    Path mapping = write("map.json", "{columns: {AGE: {from: age}, ill: {values: {yes: YES}}}}");
    assertTrue(rows(atSite(patients(150), "mapping:" + mapping).test()).containsAll(before));
  }

  @Test
  void anotherShareSplitsAnew() throws IOException {
    assertEquals(22, atSite(patients(100)).test().size());
    assertEquals(50, atSite(patients(100), "test-share:0.5").test().size(), 15, "three deviations");
  }

  @Test
  void theFirstFormatIsReadAndOtherFilesAreRefused() throws IOException {
    assertEquals(1, atSite(patients(3)).test().size());
    String stored =
        "{\"format\":1,\"share\":0.2,\"seed\":1,\"rows\":\"5RNqCKlUHLMBtkQjHSm/EroAxNPmSszS9dMA\"}";
    assertEquals(stored, Files.readString(dir.resolve("split.json")).strip());
    assertEquals(
        "rw-------",
        PosixFilePermissions.toString(Files.getPosixFilePermissions(dir.resolve("split.json"))));
    write("split.json", "{format: 2}");
    assertRefused("upgrade Garrison", () -> atSite(patients(3)));
    write("split.json", stored.substring(0, 50));
    assertRefused("split.json: is damaged", () -> atSite(patients(3)));
  }
}
