package dev.wirecord.explorer.send;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates librdkafka's {@code ssl.cipher.suites}, a list of OpenSSL's cipher names, to the JDK's names. */
final class OpenSslCiphers {

    /** Matches the keywords for strong ciphers, followed by exclusions that no AES or ChaCha20 suite of the JDK falls under. */
    private static final Pattern STRONG = Pattern.compile("(DEFAULT|HIGH|ALL)"
            + "([:, ]++(![ae]?NULL|!(ADH|AECDH|MD5|RC4|3?DES|EXP|EXPORT|LOW|MEDIUM|PSK|SRP|CAMELLIA)|@STRENGTH))*+");

    private OpenSslCiphers() {}

    /**
     * Returns the enabled cipher suites that a list selects.
     *
     * @return empty if the list selects none, or has keywords or operators that cannot be translated
     */
    static Optional<String[]> select(String list, String[] enabled) {
        if (STRONG.matcher(list).matches()) {
            return Optional.of(Stream.of(enabled)
                    .filter(suite -> suite.matches(".*_(AES|CHACHA20)_.*"))
                    .toArray(String[]::new));
        }
        List<String> selected = new ArrayList<>();
        for (String name : list.split("[:, ]+", -1)) {
            if (!name.matches("\\w[\\w-]*-[\\w-]+|TLS_(AES|CHACHA20)_\\w+")) {
                return Optional.empty();
            }
            // Like OpenSSL, this skips the ciphers that are not available.
            Stream.of(enabled).filter(suite -> openSslName(suite).equals(name)).forEach(selected::add);
        }
        if (selected.isEmpty()) {
            return Optional.empty();
        }
        // OpenSSL's cipher list does not apply to TLS 1.3.
        Stream.of(enabled)
                .filter(suite -> suite.matches("TLS_(AES|CHACHA20)_.*"))
                .forEach(selected::add);
        return Optional.of(selected.toArray(String[]::new));
    }

    private static String openSslName(String suite) {
        return suite.replaceFirst("^TLS_(RSA_WITH_)?", "")
                .replace("_WITH_", "_")
                .replace("AES_", "AES")
                .replace("_CBC", "")
                .replace("POLY1305_SHA256", "POLY1305")
                .replace('_', '-');
    }
}
