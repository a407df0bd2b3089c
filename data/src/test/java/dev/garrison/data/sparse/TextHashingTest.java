package dev.garrison.data.sparse;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.primitives.Floats;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextHashingTest {
  @Test
  void bucketsAreThoseOfScikitLearnsMurmurHash() {
    SparseCell cell = TextHashing.encode("My CAFE\u0301, my 卡?", 4096, 1);
    assertArrayEquals(new int[] {682, 687, 2054, 3848}, cell.indices());
    assertArrayEquals(new float[] {2, 2, 2, 2}, cell.values());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Pay €5 by e-mail!|pay € 5 by e mail !",
        "银行卡，ＯＫ|银 行 卡 银行 行卡 ok",
        "ｶｰﾄﾞ|カ ー ド カー ード",
        "ไทย|ไ ท ย ไท ทย ไทย",
        "नमस्ते दुनिया|नमस्ते दुनिया",
        "ΟΔΟΣ οδος|οδοσ οδοσ",
        "so❤️good🫠|so ❤ good 🫠"
      })
  void everyScriptGivesTokens(String text, String expected) {
    List<String> tokens = new ArrayList<>();
    Tokenizer.split(text, 1, tokens::add);
    assertEquals(expected, String.join(" ", tokens));
  }

  @ParameterizedTest
  @CsvSource({
    "where is it,true",
    "我的银行卡丢了,true",
    "Ann Smith,false",
    "ab-cd-ef-12,false",
    "+49 30 12 34,false"
  })
  void proseHasSeveralWords(String cell, boolean prose) {
    assertEquals(prose, Tokenizer.isProse(cell));
  }

  @Test
  void anyCharactersGiveTheSameNormOrNothing() {
    Random random = new Random(1);
    for (int length = 0; length < 300; length++) {
      String text = new String(random.ints(length, 0, 0x21000).toArray(), 0, length);
      float[] inputs = new float[1 + random.nextInt(500)];
      SparseCell cell = TextHashing.encode(text, inputs.length, 1 + length % 2);
      cell.writeTo(inputs, 0);
      double squares = Floats.asList(inputs).stream().mapToDouble(value -> value * value).sum();
      assertEquals(Double.isNaN(cell.digest()) ? 0 : 16, squares, 1e-4);
    }
  }
}
