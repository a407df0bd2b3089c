package dev.garrison.cluster.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

class EnrolmentTest {
  @Test
  void onlyTheMakerOfTheKeyCanUseTheAnswer() {
    TaskId slot = new TaskId("workers", 3);
    Enrolment node = new Enrolment();
    String answer = CertificateAuthority.create("ab").certify(slot, node.request());
    assertEquals(slot, node.accept(answer).slot());
    assertThrows(IllegalArgumentException.class, () -> new Enrolment().accept(answer));
  }

  @Test
  void anAnswerHoldsExactlyTwoCertificates() {
    Enrolment node = new Enrolment();
    String answer = CertificateAuthority.create("ab").certify(TaskId.CLIENT, node.request());
    for (String wrong : List.of(answer.substring(0, answer.indexOf(' ')), answer + " " + answer)) {
      assertThrows(IllegalArgumentException.class, () -> node.accept(wrong));
    }
  }
}
