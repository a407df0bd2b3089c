/**
 * The look of all figures, and their layout: line charts in a grid, and heat maps, as PNG and SVG.
 * JFreeChart draws them. Works in a Java without a display; needs its desktop part and a font.
 */
package dev.garrison.results.figures;
