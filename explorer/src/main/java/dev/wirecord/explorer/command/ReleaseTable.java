package dev.wirecord.explorer.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.explorer.command.option.OutputOptions;
import dev.wirecord.explorer.command.terminal.TextTable;
import dev.wirecord.net.internal.release.ReleasedApi;
import dev.wirecord.net.internal.release.Releases;
import java.util.List;
import java.util.Locale;

/** The APIs of one release of Kafka. */
final class ReleaseTable {

    private final List<ReleasedApi> apis;

    ReleaseTable(String release) {
        this.apis = Releases.apis(release);
    }

    void print(OutputOptions output) {
        if (output.isJson()) {
            ArrayNode json = JsonNodeFactory.instance.arrayNode();
            apis.forEach(api -> json.add(json(api)));
            output.print(json);
            return;
        }
        TextTable table = new TextTable("KEY", "NAME", "VERSIONS", "LISTENERS", "");
        for (ReleasedApi api : apis) {
            table.add(
                    String.format(Locale.ROOT, "%3d", api.apiKey()),
                    api.name(),
                    api.versions().toString(),
                    String.join(" ", api.listeners()),
                    api.unstable().isNone() ? "" : "v" + api.unstable() + " unstable");
        }
        output.print(table);
    }

    private static ObjectNode json(ReleasedApi api) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("key", api.apiKey())
                .put("name", api.name())
                .put("versions", api.versions().toString())
                .put("stable", api.stable().toString());
        ArrayNode listeners = json.putArray("listeners");
        api.listeners().forEach(listeners::add);
        return json;
    }
}
