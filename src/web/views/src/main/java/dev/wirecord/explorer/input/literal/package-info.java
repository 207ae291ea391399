/** Parsers for hex, base64, and the byte and string literals of programming languages. */
package dev.wirecord.explorer.input.literal;
