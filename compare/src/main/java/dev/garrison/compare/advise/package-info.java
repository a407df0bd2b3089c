/** {@code garrison advise}: a race of defences on the user's data, within a time budget. */
package dev.garrison.compare.advise;
