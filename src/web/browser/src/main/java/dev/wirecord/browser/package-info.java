/** The explainer as a script for web pages: what it exports, and what it is compiled from. */
@NullMarked
package dev.wirecord.browser;

import org.jspecify.annotations.NullMarked;
