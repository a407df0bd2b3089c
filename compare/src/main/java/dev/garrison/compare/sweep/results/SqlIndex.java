package dev.garrison.compare.sweep.results;

import com.google.common.base.Strings;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.sweep.store.RunStore;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.compare.sweep.store.SweepFile;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.results.records.EvaluationLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A sweep's runs in SQLite. It holds nothing that the run folders do not, and is built anew each
 * time.
 */
public final class SqlIndex {
  private static final String SCHEMA =
"""
create table runs (run integer primary key, stage text, seed integer, folder text, state text, accuracy real, loss real, seconds real);
create table settings (run integer references runs, name text, value text);
create table evaluations (run integer references runs, step integer, metric text, value real);
""";

  private SqlIndex() {}

  /** Replaces {@code index.sqlite} in a sweep's folder. */
  public static void write(Path folder, SweepFile sweep) throws IOException {
    Path file = folder.resolve("index.sqlite");
    Path temporary = Durable.temporary(file);
    Files.deleteIfExists(temporary);
    try {
      try (Connection index = DriverManager.getConnection("jdbc:sqlite:" + temporary.toUri())) {
        fill(index, sweep, RunStore.beside(folder));
      }
      Durable.publish(temporary, file);
    } catch (SQLException e) {
      throw new IOException(file + ": " + e.getMessage(), e);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  /**
   * Answers a statement from the run folders as they are now.
   *
   * @throws UserException if SQLite refuses it
   */
  public static TextTable select(SweepFile sweep, RunStore store, String sql) {
    try (Connection index = DriverManager.getConnection("jdbc:sqlite::memory:");
        Statement statement = index.createStatement()) {
      fill(index, sweep, store);
      ResultSet found = statement.executeQuery(sql);
      List<String> columns = new ArrayList<>();
      List<List<String>> rows = new ArrayList<>();
      for (int c = 1; c <= found.getMetaData().getColumnCount(); c++) {
        columns.add(found.getMetaData().getColumnLabel(c));
      }
      while (found.next()) {
        List<String> row = new ArrayList<>();
        for (int c = 1; c <= columns.size(); c++) {
          row.add(Strings.nullToEmpty(found.getString(c)));
        }
        rows.add(row);
      }
      return new TextTable(columns, rows);
    } catch (SQLException e) {
      throw UserException.option("sql", e.getMessage())
          .withRemedy("the tables are runs, settings and evaluations")
          .because(e);
    }
  }

  private static void fill(Connection index, SweepFile sweep, RunStore store) throws SQLException {
    index.setAutoCommit(false);
    try (Statement statement = index.createStatement()) {
      statement.executeUpdate(SCHEMA);
    }
    try (PreparedStatement runs =
            index.prepareStatement("insert into runs values (?, ?, ?, ?, ?, ?, ?, ?)");
        PreparedStatement settings =
            index.prepareStatement("insert into settings values (?, ?, ?)");
        PreparedStatement evaluations =
            index.prepareStatement("insert into evaluations values (?, ?, ?, ?)")) {
      for (int id = 0; id < sweep.entries().size(); id++) {
        SweepFile.Entry entry = sweep.entries().get(id);
        StoredRun stored = store.run(entry.key());
        Optional<FinishedRun> run =
            Optional.of(stored).filter(StoredRun::isDone).map(FinishedRun::read);
        add(
            runs,
            id,
            entry.tuning() ? "tuning" : "final",
            entry.seed(),
            entry.key(),
            entry.key().isEmpty() ? "cannot be" : stored.state(),
            run.map(one -> one.at(Long.MAX_VALUE, EvaluationLine.ACCURACY)).orElse(null),
            run.map(one -> one.at(Long.MAX_VALUE, EvaluationLine.LOSS)).orElse(null),
            run.map(one -> one.result().seconds()).orElse(null));
        for (Map.Entry<String, String> value :
            entry.cell().with(entry.tuned()).values().entrySet()) {
          add(settings, id, value.getKey(), value.getValue());
        }
        for (Map.Entry<Long, Map<String, Double>> step :
            run.map(FinishedRun::evaluations).orElseGet(TreeMap::new).entrySet()) {
          for (Map.Entry<String, Double> metric : step.getValue().entrySet()) {
            add(evaluations, id, step.getKey(), metric.getKey(), metric.getValue());
          }
        }
      }
      runs.executeBatch();
      settings.executeBatch();
      evaluations.executeBatch();
    }
    index.commit();
  }

  private static void add(PreparedStatement insert, Object... values) throws SQLException {
    for (int c = 0; c < values.length; c++) {
      insert.setObject(c + 1, values[c]);
    }
    insert.addBatch();
  }
}
