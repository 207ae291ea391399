/** Option mixins that subcommands share. */
package dev.wirecord.explorer.command.option;
