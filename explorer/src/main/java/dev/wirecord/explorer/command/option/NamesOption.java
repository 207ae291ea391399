package dev.wirecord.explorer.command.option;

import dev.wirecord.explorer.json.NumbersForm;
import picocli.CommandLine.Option;

/** Whether JSON has numbers, as other programs expect, or their names. */
public final class NamesOption {

    @Option(
            names = "--names",
            description =
                    "Write error codes and enumerations by name in JSON; \"wirecord encode\" accepts these names.")
    private boolean names;

    public NumbersForm form() {
        return names ? NumbersForm.NAME : NumbersForm.NUMBER;
    }
}
