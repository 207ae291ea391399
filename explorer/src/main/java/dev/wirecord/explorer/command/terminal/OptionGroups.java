package dev.wirecord.explorer.command.terminal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Lists the options of a command under headings. Picocli's argument groups cannot, because the options come from mixins
 * that other commands share.
 */
public final class OptionGroups implements IHelpSectionRenderer {

    private final Map<String, List<String>> groups;

    /**
     * Creates a renderer. An option in several groups is described in the first, and only named in the others.
     *
     * @param groups the longest option names by heading, in the order of the output
     */
    public OptionGroups(Map<String, List<String>> groups) {
        this.groups = new LinkedHashMap<>(groups);
    }

    @Override
    public String render(Help help) {
        StringBuilder text = new StringBuilder();
        List<OptionSpec> remaining = help.commandSpec().options();
        for (Map.Entry<String, List<String>> group : groups.entrySet()) {
            List<String> names = group.getValue();
            List<OptionSpec> described = remaining.stream()
                    .filter(option -> names.contains(option.longestName()))
                    .toList();
            remaining = remaining.stream()
                    .filter(option -> !described.contains(option))
                    .toList();
            text.append(help.createHeading("%n" + group.getKey() + ":%n"));
            text.append(help.optionListExcludingGroups(described));
            List<String> earlier = names.stream()
                    .filter(name -> !described.contains(help.commandSpec().findOption(name)))
                    .toList();
            if (!earlier.isEmpty()) {
                text.append(help.createHeading("  Also: " + String.join(", ", earlier) + "%n"));
            }
        }
        return text.toString();
    }
}
