/** The interface and text utilities that the parsers share. */
package dev.wirecord.explorer.input.text;
