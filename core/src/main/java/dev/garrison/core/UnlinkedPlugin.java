package dev.garrison.core;

/**
 * A user's plugin class that the JVM cannot link.
 *
 * @param classFile its bytes, one per character
 * @param cause what the JVM threw
 */
record UnlinkedPlugin(String className, String classFile, Throwable cause) {
  /**
   * Whether a name may mean this plugin. Its annotation cannot be read, but its names are among the
   * constants of the class file.
   */
  boolean mayBeCalled(String name) {
    // A text constant: tag 1, two bytes of length, the text
    return name.equals(className) || classFile.contains("\1\0" + (char) name.length() + name);
  }

  String message() {
    return LinkFailure.message(className, cause);
  }
}
