package dev.garrison.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Invented tables on which one overall accuracy misleads. */
public final class UnevenData {
  private UnevenData() {}

  /** The spec of a table in which one row of 40 is a fraud, and clearly so. */
  public static String rareClass(Path folder) throws IOException {
    StringBuilder rows = new StringBuilder("x,fraud\n");
    for (int i = 0; i < 1200; i++) {
      rows.append(i % 40 == 0 ? "9,yes\n" : i % 7 + ",no\n");
    }
    return "csv,file:%s,label:fraud".formatted(Files.writeString(folder.resolve("rare.csv"), rows));
  }

  /**
   * The options of four sites. Only the last and smallest has the input z, so a median ignores it.
   */
  public static String sites(Path folder) throws IOException {
    Path usual =
        Files.writeString(folder.resolve("usual.csv"), "x,z,y\n" + "1,0,a\n-1,0,b\n".repeat(60));
    Path odd =
        Files.writeString(folder.resolve("odd.csv"), "x,z,y\n" + "-1,1,a\n1,-1,b\n".repeat(30));
    Path schema =
        Files.writeString(
            folder.resolve("schema.json"),
            """
            {"format": 1, "inputs": "table",
             "columns": [{"name": "x", "kind": "number", "mean": 0, "deviation": 1},
                         {"name": "z", "kind": "number", "mean": 0, "deviation": 1}],
             "label": {"name": "y", "kind": "class", "classes": ["a", "b"]}}
            """);
    return "--schema %s --site-data %scsv,file:%s --nb-workers 4 --f 1 --model jvm-logistic --lr 3 --max-step 20"
        .formatted(schema, ("csv,file:" + usual + " ").repeat(3), odd);
  }
}
