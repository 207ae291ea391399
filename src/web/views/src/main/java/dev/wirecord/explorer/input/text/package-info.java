/** The interface and text utilities that the parsers share. Internal: its types may change in any release. */
package dev.wirecord.explorer.input.text;
