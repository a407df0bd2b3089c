package dev.garrison.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The cases of a costly parameterized test that the default {@link Tier} runs. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(QuickCases.Condition.class)
public @interface QuickCases {
  /** Their numbers, from 1, as JUnit reports them. */
  int[] value();

  /** Skips the other cases. */
  final class Condition implements ExecutionCondition {
    private static final Pattern CASE = Pattern.compile("test-template-invocation:#(\\d+)]$");

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      Matcher matcher = CASE.matcher(context.getUniqueId());
      if (Tier.isFull() || !matcher.find()) {
        return ConditionEvaluationResult.enabled(null);
      }
      int number = Integer.parseInt(matcher.group(1));
      int[] quick = context.getRequiredTestMethod().getAnnotation(QuickCases.class).value();
      return Arrays.stream(quick).anyMatch(k -> k == number)
          ? ConditionEvaluationResult.enabled(null)
          : ConditionEvaluationResult.disabled("runs with -Pfull");
    }
  }
}
