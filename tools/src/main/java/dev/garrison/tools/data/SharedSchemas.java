package dev.garrison.tools.data;

import dev.garrison.core.PluginSpec;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.internal.sparse.TextHashing;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import org.apache.logging.log4j.LogManager;

/**
 * Keeps the schemas and manifests that go to other parties at revision 1 of the encoding of text,
 * unless the user asks for another. Those parties may have a release that knows no later one.
 */
@Internal
public final class SharedSchemas {
  private SharedSchemas() {}

  /** Adds revision 1 to a table's arguments, unless they settle the revision. */
  static PluginSpec withTextRevision(PluginSpec data) {
    boolean isSettled =
        data.args().keySet().stream().anyMatch(key -> key.matches("schema|text[-_]revision"));
    return data.name().equals("csv") && !isSettled
        ? data.set(TextHashing.REVISION_ARGUMENT, "1")
        : data;
  }

  /** Says how to get the latest revision, if a schema has text of revision 1. */
  public static void noteTextRevision(Schema schema) {
    if (schema.inputs() instanceof TableInputs table && table.hasTextOfRevision(1)) {
      LogManager.getLogger()
          .info(
              "the schema's text has revision 1, which 0.6.0 can read too, but which misses some emoji; if all hosts have a later version, give garrison data text-revision:2, or add \"revision\": 2 to a merged schema's columns of text");
    }
  }
}
