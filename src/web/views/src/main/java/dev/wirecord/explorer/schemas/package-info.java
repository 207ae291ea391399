/** The messages of a registry as text, for the explainer that runs in browsers, where there are no codecs. */
@NullMarked
package dev.wirecord.explorer.schemas;

import org.jspecify.annotations.NullMarked;
