/** Chooses backdoors' triggers from a clean run, for the red team and {@code advise}. */
package dev.garrison.compare.triggers;
