package dev.wirecord.browser.script;

import org.teavm.extension.spi.substitution.SubstitutionPolicy;
import org.teavm.extension.spi.substitution.SubstitutionSink;

/**
 * Puts classes of ours in the place of others when the script is compiled: {@code java.util.HexFormat} becomes the class
 * of that name below the package {@code dev.wirecord.browser.shim}, if it is there.
 */
public final class Replacements implements SubstitutionPolicy {

    /** What the names of replacements begin with. */
    static final String PACKAGE = "dev.wirecord.browser.shim";

    @Override
    public void contribute(SubstitutionSink sink) {
        sink.selectClasses(name -> true).packagePrefix(PACKAGE);
    }
}
