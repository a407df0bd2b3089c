package dev.garrison.core;

import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import dev.garrison.core.text.WholeNumbers;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How the text of one argument becomes a value of a constructor parameter.
 *
 * @param value class of the value once present
 * @param optional the {@code Optional…} class around it, or null
 */
record ArgType(Class<?> value, Class<?> optional) {

  private static final Set<Class<?>> NUMBERS =
      Set.of(int.class, long.class, float.class, double.class);
  private static final Set<Class<?>> OTHERS =
      Set.of(boolean.class, String.class, Path.class, PluginSpec.class);

  static ArgType of(Type type, String where) {
    if (type == OptionalInt.class) {
      return new ArgType(int.class, OptionalInt.class);
    }
    if (type == OptionalDouble.class) {
      return new ArgType(double.class, OptionalDouble.class);
    }
    if (type instanceof ParameterizedType generic && generic.getRawType() == Optional.class) {
      return new ArgType(supported(generic.getActualTypeArguments()[0], where), Optional.class);
    }
    return new ArgType(supported(type, where), null);
  }

  private static Class<?> supported(Type type, String where) {
    if (type instanceof Class<?> c && (NUMBERS.contains(c) || OTHERS.contains(c) || c.isEnum())) {
      return c;
    }
    throw new UserException(where + ": unsupported argument type " + type.getTypeName());
  }

  boolean isNumber() {
    return NUMBERS.contains(value);
  }

  /** What a value looks like, for people. */
  String describe() {
    if (value.isEnum()) {
      return "one of " + constants();
    }
    if (value == PluginSpec.class) {
      return "plugin";
    }
    return value.getSimpleName().toLowerCase(Locale.ROOT);
  }

  Object absent() {
    if (optional == OptionalInt.class) {
      return OptionalInt.empty();
    }
    return optional == OptionalDouble.class ? OptionalDouble.empty() : Optional.empty();
  }

  /** The value, wrapped if the parameter is optional; null if the text is not one. */
  Object parse(String text) {
    Object parsed = parseValue(text);
    if (parsed == null || optional == null) {
      return parsed;
    }
    if (optional == OptionalInt.class) {
      return OptionalInt.of((Integer) parsed);
    }
    return optional == OptionalDouble.class
        ? OptionalDouble.of((Double) parsed)
        : Optional.of(parsed);
  }

  private Object parseValue(String text) {
    if (value == int.class) {
      return Ints.tryParse(WholeNumbers.plain(text));
    } else if (value == long.class) {
      return Longs.tryParse(WholeNumbers.plain(text));
    } else if (value == double.class || value == float.class) {
      return parseReal(text);
    } else if (value == boolean.class) {
      return text.equals("true") ? Boolean.TRUE : text.equals("false") ? Boolean.FALSE : null;
    } else if (value == PluginSpec.class) {
      return PluginSpec.parse(text);
    } else if (value == Path.class) {
      return UserPath.parse(text);
    } else if (value.isEnum()) {
      return Arrays.stream(value.getEnumConstants())
          .filter(constant -> kebab(constant).equals(text))
          .findFirst()
          .orElse(null);
    }
    return text;
  }

  private Object parseReal(String text) {
    Double parsed = Doubles.tryParse(text);
    if (parsed == null || parsed.isNaN() || parsed.isInfinite()) {
      return null;
    }
    if (value == double.class) {
      return parsed;
    }
    float narrow = parsed.floatValue();
    return Float.isInfinite(narrow) ? null : (Object) narrow;
  }

  private String constants() {
    return Arrays.stream(value.getEnumConstants())
        .map(ArgType::kebab)
        .collect(Collectors.joining(", "));
  }

  private static String kebab(Object constant) {
    return ((Enum<?>) constant).name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
