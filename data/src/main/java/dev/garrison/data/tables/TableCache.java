package dev.garrison.data.tables;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.garrison.core.PluginRegistry;
import dev.garrison.data.tables.reading.TableOptions;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.util.Optional;

/**
 * Keeps the table that was read last, for one command that needs it twice. It does not notice
 * changes to the files. Any thread.
 */
public final class TableCache {
  @GuardedBy("this")
  private Optional<Entry> last = Optional.empty();

  private record Entry(TableRequest request, TableOptions options, UnloggedTable table) {
    Optional<Entry> under(TableOptions wanted) {
      if (options.equals(wanted)) {
        return Optional.of(this);
      }
      return options.equals(wanted.withCalendar())
          ? table.withoutCalendar().map(plain -> new Entry(request, wanted, plain))
          : Optional.empty();
    }
  }

  /** The one that a registry provides, or else an empty one. */
  public static TableCache of(PluginRegistry registry) {
    return Optional.ofNullable(registry.provided().values().getInstance(TableCache.class))
        .orElseGet(TableCache::new);
  }

  /** Like {@link Table#load}; a kept table's notes are logged again. */
  public synchronized Table load(
      TableRequest request, TableOptions options, SchemaAnnotations annotations) {
    // A reading by a schema also depends on the annotations.
    if (request.schema().isPresent()) {
      return Table.load(request, options, annotations);
    }
    last =
        last.filter(entry -> entry.request().equals(request))
            .flatMap(entry -> entry.under(options));
    if (last.isEmpty()) {
      last = Optional.of(new Entry(request, options, Table.read(request, options, annotations)));
    }
    return last.get().table().logged();
  }
}
