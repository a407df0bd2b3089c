package dev.garrison.data.workbooks;

import com.google.common.collect.Maps;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.Row;

/**
 * Finds the columns whose formulas all store 0. Programs that cannot compute formulas, such as
 * XlsxWriter, write that in place of a result. One thread.
 */
public final class UncomputedFormulas {
  private final Map<Integer, String> first = new TreeMap<>();
  private final BitSet computed = new BitSet();

  /** Takes each row in turn. */
  public void add(Row row) {
    for (Cell cell : row) {
      if (cell != null && cell.getFormula() != null && cell.getValue() != null) {
        first.computeIfAbsent(cell.getColumnIndex(), column -> cell.getAddress().toString());
        if (!"0".equals(cell.getRawValue())) {
          computed.set(cell.getColumnIndex());
        }
      }
    }
  }

  /** The address of each such column's first formula. */
  public List<String> addresses() {
    return List.copyOf(Maps.filterKeys(first, column -> !computed.get(column)).values());
  }
}
