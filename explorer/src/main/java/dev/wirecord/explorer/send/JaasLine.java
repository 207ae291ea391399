package dev.wirecord.explorer.send;

import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The value of {@code sasl.jaas.config}: {@code LoginModule flag name=value ...;}.
 *
 * @param module the class name of the login module
 * @param options its options, which may be secret
 */
record JaasLine(String module, Map<String, String> options) {

    static final String CONFIG = "sasl.jaas.config";

    private static final Set<String> FLAGS = Set.of("required", "requisite", "sufficient", "optional");

    /** Parses the line. Errors quote nothing from it, because in a malformed line any token may be the password. */
    static JaasLine parse(String text, ClientConfig config) throws IOException {
        // The JDK's tokenizer defines JAAS quoting, escapes and comments.
        StreamTokenizer tokens = new StreamTokenizer(new StringReader(text));
        tokens.slashSlashComments(true);
        tokens.slashStarComments(true);
        for (char c : "0123456789-._$*".toCharArray()) {
            tokens.ordinaryChar(c);
            tokens.wordChars(c, c);
        }
        String module = word(tokens, config, "start with the class name of a login module");
        String flagRule = "have a control flag, such as required, after the login module";
        if (!FLAGS.contains(word(tokens, config, flagRule).toLowerCase(Locale.ROOT))) {
            throw malformed(config, flagRule);
        }
        Map<String, String> options = new TreeMap<>();
        String optionRule = "have options of the form name=\"value\"";
        while (tokens.nextToken() != ';') {
            if (tokens.ttype == StreamTokenizer.TT_EOF) {
                throw malformed(config, "end with a semicolon; to continue it on the next line, end the line with \\");
            }
            tokens.pushBack();
            String name = word(tokens, config, optionRule);
            if (tokens.nextToken() != '=') {
                throw malformed(config, optionRule);
            }
            options.put(name, word(tokens, config, optionRule));
        }
        if (tokens.nextToken() != StreamTokenizer.TT_EOF) {
            throw malformed(config, "have exactly one login module, and nothing after its semicolon");
        }
        return new JaasLine(module, options);
    }

    private static String word(StreamTokenizer tokens, ClientConfig config, String rule) throws IOException {
        tokens.nextToken();
        if (tokens.sval == null) {
            throw malformed(config, rule);
        }
        return tokens.sval;
    }

    private static RuntimeException malformed(ClientConfig config, String rule) {
        return config.error(CONFIG + " must " + rule + ".");
    }

    /** Omits the options. */
    @Override
    public String toString() {
        return module;
    }
}
