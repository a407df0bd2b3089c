package dev.garrison.aggregators.python;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PythonNamesTest {
  @Test
  void replacesSpecsAndKeepsFurtherArguments() {
    assertEquals(
        "nnm + β_mean, Mark,target:3, Flip-2",
        PythonNames.shown(
            "nnm + python,function:β_mean, python-backdoor,name:Mark,target:3, python-attack,name:Flip-2"));
    assertEquals(Optional.of("Mark"), PythonNames.of("python-backdoor,name:Mark,target:3"));
    assertEquals(Optional.empty(), PythonNames.of("my-python,function:f"));
  }

  @Test
  void marksANameThatABundledAttackInTheSameTableHas() {
    List<String> all = List.of("mimic", "python-attack,name:mimic");
    assertEquals(
        List.of("mimic", "mimic (Python)"),
        all.stream().map(attack -> PythonNames.shownAmong(attack, all)).toList());
  }
}
