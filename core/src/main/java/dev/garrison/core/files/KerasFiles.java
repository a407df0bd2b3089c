package dev.garrison.core.files;

/** What to tell users who name a Keras model where Garrison cannot take one. */
public final class KerasFiles {
  /** The way in. */
  public static final String REMEDY =
      "export the Keras model with \"python -m garrison.keras MODEL.keras FOLDER\", then train"
          + " --experiment saved-model,path:FOLDER,data:DATA";

  private KerasFiles() {}

  /** Whether a name ends as Keras's files do. */
  public static boolean matches(String name) {
    return name.endsWith(".keras") || name.endsWith(".h5");
  }
}
