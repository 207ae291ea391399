/** Parsers for hex, base64, and the byte and string literals of programming languages. Internal: its types may change in any release. */
package dev.wirecord.explorer.input.literal;
