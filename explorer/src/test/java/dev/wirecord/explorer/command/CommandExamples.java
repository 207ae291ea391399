package dev.wirecord.explorer.command;

import dev.wirecord.support.Page;
import dev.wirecord.support.Repository;

/** Example commands with their output, in the manual's format, for cases that the manual does not show. */
final class CommandExamples {

    private CommandExamples() {}

    static Page read(String name) {
        return new Page(Repository.read("explorer/src/test/resources/dev/wirecord/explorer/command/" + name));
    }
}
