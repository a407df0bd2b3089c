package dev.garrison.spark;

import java.util.List;
import java.util.regex.Pattern;
import org.apache.spark.SparkContext;
import org.apache.spark.SparkThrowable;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;

/**
 * Runs the statements that give a job its table. Hive's catalogue is opened only for a name that is
 * not found without it, since it writes to the working folder, and keeps the tables that a script
 * creates, which would fail the script's second run.
 */
final class Query {
  private static final String CATALOGUE = "spark.sql.catalogImplementation";
  private static final Pattern NOT_FOUND =
      Pattern.compile(
          "TABLE_OR_VIEW_NOT_FOUND|SCHEMA_NOT_FOUND|UNRESOLVED_ROUTINE|NOT_SUPPORTED_COMMAND_WITHOUT_HIVE_SUPPORT");

  /** Statements that write nothing, and so can be run again. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "(?is)(select|set|use|add|drop|cache|create(\\s+or\\s+replace)?(\\s+global)?\\s+temp(orary)?)\\b.*");

  private Query() {}

  /** The result of the last statement. */
  static Dataset<Row> run(SparkContext spark, List<String> statements) {
    boolean mayRetry = !spark.getConf().contains(CATALOGUE) && hasHive();
    SparkSession session = session(SparkSession.builder());
    Dataset<Row> table = null;
    for (String statement : statements) {
      try {
        table = session.sql(statement);
      } catch (Exception e) {
        // Scala throws this without declaring it
        if (!(mayRetry
            && e instanceof SparkThrowable thrown
            && NOT_FOUND.matcher(String.valueOf(thrown.getErrorClass())).matches())) {
          throw e;
        }
        return withHive(statements);
      }
      mayRetry &= HARMLESS.matcher(statement).matches();
    }
    return table;
  }

  private static Dataset<Row> withHive(List<String> statements) {
    System.err.println("info: looking in Hive's catalogue; " + CATALOGUE + " chooses one");
    SparkSession.clearActiveSession();
    SparkSession.clearDefaultSession();
    SparkSession session = session(SparkSession.builder().enableHiveSupport());
    Dataset<Row> table = null;
    for (String statement : statements) {
      table = session.sql(statement);
    }
    return table;
  }

  private static SparkSession session(SparkSession.Builder builder) {
    SparkSession session = builder.getOrCreate();
    refuseConnect(session);
    // These types print the same in every time zone
    session.conf().set("spark.sql.datetime.java8API.enabled", "true");
    return session;
  }

  private static boolean hasHive() {
    return SparkSession.class.getResource("/org/apache/hadoop/hive/conf/HiveConf.class") != null
        && SparkSession.class.getResource("hive/HiveSessionStateBuilder.class") != null;
  }

  /** Refuses a session or a table of Spark Connect. */
  static void refuseConnect(Object part) {
    if (part.getClass().getName().startsWith("org.apache.spark.sql.connect.")) {
      throw connect();
    }
  }

  static Refusal connect() {
    return new Refusal(
        "Spark Connect is not supported, since Garrison runs its server beside the driver; start a"
            + " classic session, with a master in place of spark.remote and spark.api.mode=connect");
  }
}
