package dev.garrison.spark;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.spark.sql.Row;

/**
 * The rows of a submitted job. They stay text, since its stored runs know their shards by their
 * hashes.
 */
record CsvRows(List<String> names) implements RowFormat {
  private static final String BETWEEN = "\0";

  @Override
  public byte[] encode(Row row) {
    return IntStream.range(0, row.size())
        .mapToObj(k -> Objects.toString(row.get(k), "").replace(BETWEEN, " "))
        .collect(Collectors.joining(BETWEEN))
        .getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public List<String> decode(ByteBuffer cells) {
    return List.of(text(cells).split(BETWEEN, -1));
  }

  private static String text(ByteBuffer cells) {
    return new String(
        cells.array(),
        cells.arrayOffset() + cells.position(),
        cells.remaining(),
        StandardCharsets.UTF_8);
  }

  @Override
  public String extension() {
    return ".csv";
  }

  @Override
  public String notation() {
    return ",header:true,separator:comma,decimal:point,encoding:utf-8";
  }

  @Override
  public void writeHeader(DataOutputStream out) throws IOException {
    writeLine(String.join(BETWEEN, names), out);
  }

  @Override
  public void writeRow(ByteBuffer cells, DataOutputStream out) throws IOException {
    writeLine(text(cells), out);
  }

  private static void writeLine(String cells, DataOutputStream out) throws IOException {
    String line = '"' + cells.replace("\"", "\"\"").replace(BETWEEN, "\",\"") + "\"\n";
    out.write(line.getBytes(StandardCharsets.UTF_8));
  }
}
