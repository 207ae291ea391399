/** Splits bytes into frames and detects which API a response belongs to. */
package dev.wirecord.explorer.input.detect;
