package dev.garrison.testing;

import java.awt.Font;
import java.awt.font.FontRenderContext;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

/** Tests that look at figures: skipped where this Java has no fonts to draw them with. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("extras")
@EnabledIf(
    value = "dev.garrison.testing.NeedsFonts$Fonts#areThere",
    disabledReason = "this Java has no fonts; install fontconfig and fonts-dejavu-core")
public @interface NeedsFonts {
  /** What this Java has. */
  final class Fonts {
    private Fonts() {}

    static boolean areThere() {
      try {
        new Font(Font.SANS_SERIF, Font.PLAIN, 12)
            .getStringBounds("x", new FontRenderContext(null, true, true));
        return true;
      } catch (LinkageError | InternalError | RuntimeException e) {
        // The ways in which a Java without fonts says so
        return false;
      }
    }
  }
}
