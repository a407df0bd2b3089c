package dev.garrison.core.text;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes any characters so that pdfLaTeX, XeLaTeX and LuaLaTeX compile them without a package. */
final class LatexText {
  /** Each character, followed by its formula. */
  private static final String FORMULAS =
      """
      α\\alpha β\\beta γ\\gamma δ\\delta ε\\varepsilon ϵ\\epsilon ζ\\zeta η\\eta θ\\theta
      ϑ\\vartheta ι\\iota κ\\kappa λ\\lambda μ\\mu µ\\mu ν\\nu ξ\\xi οo π\\pi ϖ\\varpi ρ\\rho
      ϱ\\varrho σ\\sigma ς\\varsigma τ\\tau υ\\upsilon φ\\varphi ϕ\\phi χ\\chi ψ\\psi ω\\omega
      Α\\mathrm{A} Β\\mathrm{B} Γ\\Gamma Δ\\Delta Ε\\mathrm{E} Ζ\\mathrm{Z} Η\\mathrm{H} Θ\\Theta
      Ι\\mathrm{I} Κ\\mathrm{K} Λ\\Lambda Μ\\mathrm{M} Ν\\mathrm{N} Ξ\\Xi Ο\\mathrm{O} Π\\Pi
      Ρ\\mathrm{P} Σ\\Sigma Τ\\mathrm{T} Υ\\Upsilon Φ\\Phi Χ\\mathrm{X} Ψ\\Psi Ω\\Omega
      << >> || ±\\pm ∓\\mp −- ×\\times ÷\\div ·\\cdot ⋅\\cdot ∘\\circ ∗\\ast ≤\\leq ≥\\geq ≠\\neq
      ≈\\approx ∼\\sim ∝\\propto ≪\\ll ≫\\gg ∞\\infty ∈\\in ∇\\nabla ∂\\partial ∆\\Delta ∑\\sum
      √\\surd ℓ\\ell ‖\\| ′{}' →\\rightarrow ←\\leftarrow ↑\\uparrow ↓\\downarrow ⊕\\oplus
      ⁰{}^0 ¹{}^1 ²{}^2 ³{}^3 ⁴{}^4 ⁵{}^5 ⁶{}^6 ⁷{}^7 ⁸{}^8 ⁹{}^9 ⁺{}^+ ⁻{}^-
      ₀{}_0 ₁{}_1 ₂{}_2 ₃{}_3 ₄{}_4 ₅{}_5 ₆{}_6 ₇{}_7 ₈{}_8 ₉{}_9\
      """;

  private static final ImmutableMap<Character, String> MATH =
      Splitter.onPattern("\\s")
          .splitToStream(FORMULAS)
          .collect(ImmutableMap.toImmutableMap(pair -> pair.charAt(0), pair -> pair.substring(1)));

  /** The characters that LaTeX knows, but not in its default font encoding. */
  private static final String NEED_T1 = "«»ÐÞðþĄąĐđĘęĮįŊŋŲųǪǫ˛‚„‹›";

  /** The other characters that it knows and that names commonly have. */
  private static final String KNOWN = "\\p{ASCII}\\xA0-\\xFF\\u0100-\\u017E–—‘’“”†‡•…€";

  /** Matches a character, or a word of a script that pdfLaTeX needs a package for. */
  private static final Pattern PIECE =
      Pattern.compile("[\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsHangul}]+|[А-яЁё]+|.");

  private static final Pattern PLAIN = Pattern.compile("[" + KNOWN + "&&[^ĦħĸĿŀŉŦŧ]]");

  private LatexText() {}

  /** Escapes a line of text. */
  static String of(String line) {
    return PIECE
        .matcher(Normalizer.normalize(line, Normalizer.Form.NFC))
        .results()
        .map(piece -> escaped(piece.group()))
        .collect(Collectors.joining());
  }

  private static String escaped(String piece) {
    char first = piece.charAt(0);
    if (MATH.containsKey(first)) {
      return "$" + MATH.get(first) + "$";
    } else if (NEED_T1.indexOf(first) >= 0) {
      return "{\\ifdefined\\Umathcode\\else\\fontencoding{T1}\\selectfont\\fi " + first + "}";
    }
    return switch (first) {
      case '&', '%', '$', '#', '_', '{', '}' -> "\\" + first;
      case '\\' -> "\\textbackslash{}";
      case '~', '^' -> "\\" + first + "{}";
      default -> PLAIN.matcher(piece).matches() ? piece : orCodePoints(piece);
    };
  }

  /** Shows a piece if the engine or a loaded package knows it, and otherwise its code points. */
  private static String orCodePoints(String piece) {
    String codes =
        piece
            .codePoints()
            .mapToObj(point -> String.format(Locale.ROOT, "U+%04X", point))
            .collect(Collectors.joining(" "));
    String isKnown =
        "\\ifdefined\\Umathcode1\\fi\\ifdefined\\CJK1\\fi\\ifcsname u8:\\detokenize{%s}\\endcsname1\\fi"
            .formatted(Character.toString(piece.codePointAt(0)));
    return "{\\ifnum0%s>0 %s\\else(%s)\\fi}".formatted(isKnown, piece, codes);
  }
}
