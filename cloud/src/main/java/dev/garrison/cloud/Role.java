package dev.garrison.cloud;

import com.google.common.base.Ascii;
import dev.garrison.core.text.Phrases;

/** What a machine is in its cluster, in the order in which files name them. */
enum Role {
  /** The parameter server's machine; there is one. */
  MASTER,

  /** A worker's machine. */
  WORKER;

  /** The role in a tag; machines whose tag says nothing else are workers. */
  static Role of(String word) {
    return word.equals(MASTER.toString()) ? MASTER : WORKER;
  }

  /** So many of them, in words. */
  String count(int number) {
    return Phrases.count(number, toString());
  }

  @Override
  public String toString() {
    return Ascii.toLowerCase(name());
  }
}
