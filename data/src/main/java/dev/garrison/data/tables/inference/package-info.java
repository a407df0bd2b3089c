/** The second stage: decides what columns hold, and learns a schema. Not an API. */
package dev.garrison.data.tables.inference;
