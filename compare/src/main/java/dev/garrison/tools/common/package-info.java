/** What several tools share: tables, figures with their numbers, and defences outside a run. */
package dev.garrison.tools.common;
