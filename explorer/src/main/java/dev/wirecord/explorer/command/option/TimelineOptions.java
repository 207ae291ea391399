package dev.wirecord.explorer.command.option;

import static java.util.Objects.requireNonNull;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.storage.TopicMessages;
import dev.wirecord.explorer.summary.Summarizer;
import dev.wirecord.explorer.timeline.TimelinePages;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** The options that turn a capture or recording into a web page. */
public final class TimelineOptions {

    @Spec(Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--site",
            paramLabel = "DIR",
            description = "Write a capture or recording as a web page into this directory: the summary, and a list that"
                    + " explains each request and response byte by byte.")
    private @Nullable Path site;

    @Option(
            names = "--without-values",
            description = "With --site: replace record values and headers with asterisks. Keys stay."
                    + " Cannot be combined with --value.")
    private boolean withoutValues;

    /** Validates the options, and returns whether a page was requested. */
    public boolean isRequested(boolean decodesValues) {
        if (withoutValues && decodesValues) {
            throw new ParameterException(
                    spec.commandLine(), "--value cannot be combined with --without-values; remove one of them");
        }
        if (withoutValues && site == null) {
            throw new ParameterException(spec.commandLine(), "--without-values requires --site DIR");
        }
        if (site != null && InputFile.isStandard(site)) {
            throw new ParameterException(spec.commandLine(), "--site must be a directory, but was -");
        }
        return site != null;
    }

    /** Creates the writer of the requested page. */
    public TimelinePages open(CodecRegistry registry, TopicMessages topics, Summarizer summarizer) {
        return new TimelinePages(registry, !withoutValues, requireNonNull(site), topics, summarizer);
    }

    /** Returns the path of the requested page. */
    public Path index() {
        return requireNonNull(site).resolve(TimelinePages.INDEX);
    }
}
