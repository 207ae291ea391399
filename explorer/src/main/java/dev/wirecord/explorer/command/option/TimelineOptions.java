package dev.wirecord.explorer.command.option;

import static java.util.Objects.requireNonNull;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.explorer.command.terminal.ExitCodes;
import dev.wirecord.explorer.conversation.SavedConversation;
import dev.wirecord.explorer.storage.TopicMessages;
import dev.wirecord.explorer.text.VisibleText;
import dev.wirecord.explorer.timeline.TimelinePages;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** Whether a conversation becomes web pages, and what is in them. */
public final class TimelineOptions {

    @Spec(Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--site",
            paramLabel = "DIR",
            description = "Of a conversation, write web pages into a folder: a list that opens each request and its"
                    + " answer, byte by byte.")
    private @Nullable Path site;

    @Option(
            names = "--without-values",
            description = "With --site: put asterisks in the place of what records say. Their keys stay.")
    private boolean withoutValues;

    public boolean areWanted(boolean decodesValues) {
        if (withoutValues && decodesValues) {
            throw new ParameterException(
                    spec.commandLine(), "--value cannot be combined with --without-values; remove one of them");
        }
        if (withoutValues && site == null) {
            throw new ParameterException(spec.commandLine(), "--without-values goes with --site DIR");
        }
        return site != null;
    }

    /**
     * Writes the pages.
     *
     * @param said the conversation, if the input is one
     * @param wanted which exchanges are in them
     * @return the exit code
     */
    public int write(
            Optional<InputStream> said, CodecRegistry registry, TopicMessages topics, Predicate<Exchange> wanted)
            throws IOException {
        if (InputFile.isStandard(requireNonNull(site))) {
            throw new ParameterException(
                    spec.commandLine(), "the pages are many files, so --site has to name a folder, and not -");
        }
        InputStream file = said.orElseThrow(() -> new ParameterException(
                spec.commandLine(), "--site takes a capture, or a recording by \"wirecord proxy\""));
        try (SavedConversation conversation = SavedConversation.open(file, registry);
                TimelinePages pages = new TimelinePages(registry, !withoutValues, site, topics)) {
            return write(conversation, wanted, pages);
        }
    }

    private int write(SavedConversation conversation, Predicate<Exchange> wanted, TimelinePages pages)
            throws IOException {
        PrintWriter err = spec.commandLine().getErr();
        for (Optional<Exchange> next = conversation.next(); next.isPresent(); next = conversation.next()) {
            if (wanted.test(next.get())) {
                pages.add(next.get());
            }
        }
        pages.finish(conversation.losses()).stream().map(VisibleText::of).forEach(err::println);
        if (pages.size() == 0) {
            err.println("No request is in it, so there are no pages.");
            return ExitCodes.WRONG;
        }
        spec.commandLine()
                .getOut()
                .println(pages.size()
                        + (pages.size() == 1 ? " request: " : " requests: ")
                        + VisibleText.of(requireNonNull(site)
                                .resolve(TimelinePages.INDEX)
                                .toString()));
        return conversation.isCorrupt() ? ExitCodes.WRONG : ExitCodes.SOUND;
    }
}
