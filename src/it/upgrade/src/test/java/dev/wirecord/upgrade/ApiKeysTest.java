package dev.wirecord.upgrade;

import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ApiKeysTest {

    private static final String FILE = Sources.RUNTIME + "conversation/ApiKeys.java";
    private static final Pattern CONSTANTS = Pattern.compile("(?:    public static final int \\w+ = \\d+;\n)++");

    @Test
    void everyApiHasItsConstant() throws IOException {
        Map<Integer, String> names = new TreeMap<>();
        Catalog.INSTANCE.requests().forEach(request -> names.put(request.apiKey(), Catalog.apiName(request)));
        String constants = names.entrySet().stream()
                .map(api -> "    public static final int " + constant(api.getValue()) + " = " + api.getKey() + ";\n")
                .collect(Collectors.joining());

        GeneratedTable.check(
                FILE,
                source -> NewestKafka.withRelease(CONSTANTS.matcher(source).replaceFirst(constants)));
    }

    private static String constant(String api) {
        return api.replaceAll("(?<=[a-z0-9])(?=[A-Z])", "_").toUpperCase(Locale.ROOT);
    }
}
