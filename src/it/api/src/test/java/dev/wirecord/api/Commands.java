package dev.wirecord.api;

import dev.wirecord.explorer.Wirecord;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** What scripts may write: the subcommands of {@code wirecord}, their options and parameters. */
final class Commands {

    private Commands() {}

    static Description describe() {
        Map<String, Set<String>> blocks = new TreeMap<>();
        add(Wirecord.commandLine(), blocks);
        return new Description(blocks);
    }

    private static void add(CommandLine command, Map<String, Set<String>> blocks) {
        CommandSpec spec = command.getCommandSpec();
        Set<String> lines = new TreeSet<>();
        spec.options().forEach(option -> {
            for (String name : option.names()) {
                lines.add(required(option) + name + value(option));
            }
        });
        spec.positionalParameters()
                .forEach(parameter -> lines.add(required(parameter) + "parameter " + parameter.index()));
        blocks.put("command " + spec.qualifiedName(), lines);
        command.getSubcommands().values().forEach(each -> add(each, blocks));
    }

    private static String required(ArgSpec argument) {
        return argument.required() ? "required " : "";
    }

    private static String value(ArgSpec option) {
        return option.arity().max() == 0 ? "" : " VALUE";
    }
}
