/** Compiles the script when the module is built. */
@NullMarked
package dev.wirecord.browser.script;

import org.jspecify.annotations.NullMarked;
