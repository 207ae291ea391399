/** Splits bytes into frames and detects which API a response belongs to. Internal: its types may change in any release. */
package dev.wirecord.explorer.input.detect;
