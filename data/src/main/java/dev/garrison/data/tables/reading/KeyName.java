package dev.garrison.data.tables.reading;

import java.util.regex.Pattern;

/** How strongly a column's name suggests the key of a person or device, the strongest first. */
public enum KeyName {
  /** Like {@code patient_id} or {@code imei}. */
  CERTAIN,
  /** Like {@code subject}, which may also be one taught at school. */
  OWNER,
  /** Like {@code case_id}. */
  IDENTIFIER,
  /** Says nothing. */
  NONE,
  /** Like {@code product_id}, whose values recur in new rows. */
  CATEGORY;

  private static final String THINGS = "animal|device|machine|sensor|engine|vehicle|meter|serial";
  private static final String OWNERS =
      "(.* )?(pat|pt|patient(en)?|paciente|person|subj|subject|proband|participant|respondent|individual|member|cust|customer|client|kunden?|user|student|pupil|employee|emp|worker|driver|player|speaker|donor|child|household|family|account|"
          + THINGS
          + ")";
  private static final String NUMBER =
      "(id|uid|uuid|identifier|no|nr|nbr|num|number|nummer|key|ref|#)";
  private static final Pattern CERTAIN_NAMES =
      Pattern.compile(
          OWNERS
              + " ?("
              + NUMBER
              + "|code|name|hash)|id "
              + OWNERS
              + "|id|[pu]id|[ug]uid|mrn|ssn|usubjid|imei|vin|mac address");
  private static final Pattern OWNER_NAMES = Pattern.compile(OWNERS + "|(full )?name|e ?mail");
  private static final Pattern IDENTIFIERS =
      Pattern.compile(".* (id|uid|uuid|identifier|key)|id .*");
  private static final Pattern CATEGORIES =
      Pattern.compile(
          "(.* )?(product|item|article|sku|store|shop|branch|category|type|class|model|brand|region|country|state|city|district|location|zone|zip|postcode|department|dept|ward|source|channel|campaign|status|reason|disposition|diagnosis|icd\\d*|code) ?"
              + NUMBER
              + "?");

  public static KeyName of(String name) {
    String words = words(name);
    if (CERTAIN_NAMES.matcher(words).matches()) {
      return CERTAIN;
    } else if (OWNER_NAMES.matcher(words).matches()) {
      return OWNER;
    } else if (CATEGORIES.matcher(words).matches()) {
      return CATEGORY;
    }
    return IDENTIFIERS.matcher(words).matches() ? IDENTIFIER : NONE;
  }

  /** Returns whether numbers under such a name may be categories. */
  public boolean mayBeCode() {
    return this == CATEGORY || this == IDENTIFIER;
  }

  /** Returns whether a key with this name need not be a person's. */
  public static boolean mayNameThings(String name) {
    return words(name).matches("id|(.* )?(" + THINGS + ") ?(" + NUMBER + "|code|name|hash)?");
  }

  private static String words(String name) {
    return ColumnNames.key(name.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})|[.-]", " ").strip());
  }
}
