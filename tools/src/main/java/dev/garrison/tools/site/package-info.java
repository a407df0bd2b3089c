/** {@code garrison site}: invites, lists and revokes sites, and is one. */
package dev.garrison.tools.site;
