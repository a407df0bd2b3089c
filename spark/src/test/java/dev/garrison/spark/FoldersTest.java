package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FoldersTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "--checkpoint-dir hdfs://me:secret@host/models",
        "--f 1 --checkpoint-dir=dbfs:/models",
        "--config {\"checkpoint-dir\": \"s3a://bucket/models\"}"
      })
  void aUrlIsRefusedAndNotQuoted(String options) {
    String said = assertThrows(Refusal.class, () -> Folders.refuseUrl(options)).getMessage();
    assertFalse(said.contains("models"), said);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--checkpoint-dir ./hdfs:/models",
        "--checkpoint-dir - --dataset csv,file:/a.csv",
        "--checkpoint-dir run:1"
      })
  void aLocalFolderPasses(String options) {
    assertDoesNotThrow(() -> Folders.refuseUrl(options));
  }
}
