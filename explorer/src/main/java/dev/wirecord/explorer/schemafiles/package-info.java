/** Adds the messages of exported schema files to the registry. */
@NullMarked
package dev.wirecord.explorer.schemafiles;

import org.jspecify.annotations.NullMarked;
