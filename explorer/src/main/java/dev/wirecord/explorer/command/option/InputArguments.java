package dev.wirecord.explorer.command.option;

import dev.wirecord.explorer.findings.EvidenceCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Reconstructs the arguments with which another run of {@code explain} reads the same input. */
public final class InputArguments {

    private static final int MAX_FILES = 5;

    private InputArguments() {}

    /** Returns the options for custom messages, and the files or a placeholder for them. */
    public static List<String> of(CommandSpec spec, BytesOptions input) {
        List<Path> files = input.paths();
        List<String> arguments = new ArrayList<>();
        for (ParseResult command = spec.root().commandLine().getParseResult();
                command != null;
                command = command.subcommand()) {
            for (String option : List.of("--class-path", "--schemas")) {
                if (command.hasMatchedOption(option)) {
                    command.matchedOption(option)
                            .originalStringValues()
                            .forEach(value -> arguments.addAll(List.of(option, value)));
                }
            }
        }
        if (files.size() > MAX_FILES) {
            arguments.add("FILES");
        } else if (files.stream().anyMatch(file -> InputFile.isStandard(file) || !Files.isRegularFile(file))) {
            arguments.addAll(EvidenceCommand.ANY_FILE);
        } else {
            files.forEach(file -> arguments.addAll(List.of("-f", file.toString())));
        }
        return arguments;
    }
}
