package dev.wirecord.explorer.send;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates librdkafka's {@code ssl.cipher.suites}, an OpenSSL cipher list, to the JDK's names. */
final class OpenSslCiphers {

    /** Matches the TLS 1.2 suites that a list can select. All are in OpenSSL's HIGH group. */
    private static final String CANDIDATES = "TLS_((EC)?DHE_)?(RSA|ECDSA|DSS)_WITH_(AES|CHACHA20)_.*";

    /** Matches the keywords that cover none of the candidates. */
    private static final Pattern OTHER_CIPHERS =
            Pattern.compile("[ae]?NULL|A(EC)?DH|MD5|RC[24]|3?DES|EXP(ORT)?(40|56)?|LOW|MEDIUM"
                    + "|[ak]?(PSK|SRP|KRB5)|(CAMELLIA|ARIA)(128|256)?|SEED|IDEA|AESCCM8?|SSLv2");

    private OpenSslCiphers() {}

    /**
     * Returns the enabled cipher suites that a list selects.
     *
     * @return empty if the list selects none, or has keywords or operators that cannot be translated
     */
    static Optional<String[]> select(String list, String[] enabled) {
        List<String> candidates = new ArrayList<>(
                Stream.of(enabled).filter(suite -> suite.matches(CANDIDATES)).toList());
        Set<String> selected = new LinkedHashSet<>();
        for (String rule : list.split("[:,; ]+|(?=@)", -1)) {
            // These only reorder the list, or lower the security level. Higher levels also restrict certificates.
            if (rule.isEmpty() || rule.matches("\\+.*|@STRENGTH|@SECLEVEL=[01]")) {
                continue;
            }
            List<String> matches = new ArrayList<>(candidates);
            for (String keyword : rule.replaceFirst("^[!-]", "").split("\\+", -1)) {
                Optional<Pattern> names = names(keyword);
                if (names.isEmpty()) {
                    return Optional.empty();
                }
                matches.removeIf(
                        suite -> !names.get().matcher(openSslName(suite)).matches());
            }
            switch (rule.charAt(0)) {
                case '!' -> {
                    candidates.removeAll(matches);
                    selected.removeAll(matches);
                }
                case '-' -> selected.removeAll(matches);
                default -> selected.addAll(matches);
            }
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

    /** Returns a pattern for the OpenSSL cipher names that a keyword covers, or empty if it is unknown. */
    private static Optional<Pattern> names(String keyword) {
        String regex = switch (keyword) {
            case "DEFAULT", "HIGH", "ALL" -> ".*";
            case "ECDHE", "EECDH", "ECDH", "kECDHE", "kEECDH" -> "ECDHE-.*";
            case "DHE", "EDH", "DH", "kDHE", "kEDH" -> "DHE-.*";
            case "RSA", "kRSA" -> "AES.*";
            case "aRSA" -> "AES.*|.*-RSA-.*";
            case "ECDSA", "aECDSA" -> ".*-ECDSA-.*";
            case "DSS", "aDSS" -> ".*-DSS-.*";
            case "AES", "AES128", "AES256", "CHACHA20" -> ".*" + keyword + ".*";
            case "AESGCM" -> ".*-GCM-.*";
            case "SHA", "SHA1" -> ".*-SHA";
            case "SHA256", "SHA384" -> ".*(?<!GCM)-" + keyword;
            case "TLSv1.2" -> ".*(?<!-SHA)";
            default -> isLiteral(keyword) ? Pattern.quote(keyword) : null;
        };
        return Optional.ofNullable(regex).map(Pattern::compile);
    }

    /** Returns whether a keyword covers at most the cipher of that name. Like OpenSSL, this allows unavailable ciphers. */
    private static boolean isLiteral(String keyword) {
        return keyword.matches("\\w+-[\\w-]+|TLS_(AES|CHACHA20)_\\w+")
                || OTHER_CIPHERS.matcher(keyword).matches();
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
