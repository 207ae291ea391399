/** Terminal output: colours, tables, wrapping and exit codes. */
package dev.wirecord.explorer.command.terminal;
