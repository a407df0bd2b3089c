package dev.garrison.data.tables.reading;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.core.text.UserJson;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Python package is tested with the same vectors. */
class PersonKeysTest {
  private static List<UserJson> vectors(String kind) {
    // The releases' Python tests read this file in the same place.
    return UserJson.read(Path.of("../experiments/src/test/resources/person-keys.json"))
        .get(kind)
        .items();
  }

  @ParameterizedTest
  @CsvSource({"same, true, true", "alike, false, true", "different, false, false"})
  void twoKeysAreOnePersonOrResembleEachOtherOrNeither(String kind, boolean same, boolean alike) {
    for (UserJson pair : vectors(kind)) {
      List<String> keys =
          pair.items().stream().map(cell -> PersonKeys.of(cell.text()).orElseThrow()).toList();
      assertEquals(same, keys.get(0).equals(keys.get(1)), keys::toString);
      assertEquals(
          alike,
          PersonKeys.alike(keys.get(0)).equals(PersonKeys.alike(keys.get(1))),
          keys::toString);
    }
  }

  @Test
  void aMarkerIsNoKey() {
    vectors("missing").forEach(cell -> assertEquals(Optional.empty(), PersonKeys.of(cell.text())));
  }

  @ParameterizedTest
  @CsvSource({"names, true", "other names, false"})
  void repeatedKeysAreFoundUnderAPersonsNames(String kind, boolean found) {
    for (UserJson name : vectors(kind)) {
      ColumnNames names =
          new ColumnNames(Optional.of(new Row(1, List.of(name.text()))), 1, new Notes(Path.of("")));
      PersonKeys persons = new PersonKeys(names, Optional.empty());
      List.of("1", "2", "3", "3.0").forEach(key -> persons.add(new Row(2, List.of(key))));
      assertEquals(found ? Map.of(name.text(), 2) : Map.of(), persons.repeated());
    }
  }
}
