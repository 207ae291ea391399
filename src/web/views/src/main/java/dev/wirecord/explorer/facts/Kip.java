package dev.wirecord.explorer.facts;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds Kafka Improvement Proposals in texts.
 *
 * @param text a piece of a text
 * @param address where the proposal is that the piece names; empty for a piece between such names
 */
public record Kip(String text, String address) {

    private static final Pattern NAME = Pattern.compile("KIP-[0-9]+");

    /** The address of a proposal ends with its title, which texts do not have, so this is what finds it. */
    private static final String SEARCH = "https://cwiki.apache.org/confluence/dosearchsite.action?queryString=";

    /** Where a proposal is, such as KIP-516. */
    public static String address(String name) {
        return SEARCH + name;
    }

    /** The proposals that a text names, each once. */
    public static List<String> namesIn(String text) {
        return NAME.matcher(text).results().map(MatchResult::group).distinct().toList();
    }

    /** A text in pieces, of which some are names of proposals. */
    public static List<Kip> pieces(String text) {
        List<Kip> pieces = new ArrayList<>();
        Matcher name = NAME.matcher(text);
        int end = 0;
        while (name.find()) {
            pieces.add(new Kip(text.substring(end, name.start()), ""));
            pieces.add(new Kip(name.group(), address(name.group())));
            end = name.end();
        }
        pieces.add(new Kip(text.substring(end), ""));
        return pieces;
    }
}
