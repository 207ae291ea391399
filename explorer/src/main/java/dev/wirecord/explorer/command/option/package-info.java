/** Option mixins that subcommands share. Internal: its types are public only for the subcommands, and may change. */
package dev.wirecord.explorer.command.option;
