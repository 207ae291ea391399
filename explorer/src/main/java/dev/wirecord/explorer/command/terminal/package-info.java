/** Terminal output: colours, tables, wrapping and exit codes. Internal: its types may change in any release. */
package dev.wirecord.explorer.command.terminal;
