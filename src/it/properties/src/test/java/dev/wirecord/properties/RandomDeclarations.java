package dev.wirecord.properties;

import dev.wirecord.properties.ClassName.Location;
import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.properties.RandomTypes.Size;
import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates valid declarations that can be compiled together. */
final class RandomDeclarations {

    private RandomDeclarations() {}

    /** Returns {@code count} declarations, each in its own packages. The first one is in the unnamed package. */
    static List<Declaration> generate(Random random, int count) {
        AwkwardNames names = new AwkwardNames(random);
        return IntStream.range(0, count)
                .mapToObj(index -> generate(random, names, index))
                .toList();
    }

    /** Returns {@code count} events, like {@link #generate(Random, int)}. */
    static List<Declaration> generateEvents(Random random, int count) {
        AwkwardNames names = new AwkwardNames(random);
        return IntStream.range(0, count)
                .mapToObj(index -> Stream.generate(() -> generate(random, names, index))
                        .filter(Declaration::isEvent)
                        .findFirst()
                        .orElseThrow())
                .toList();
    }

    private static Declaration generate(Random random, AwkwardNames names, int index) {
        boolean isRequest = random.nextInt(3) == 0;
        return generate(
                random,
                new RandomClassNames(random, names, index == 0, isRequest ? "Request" : ""),
                isRequest ? 1000 + index : -1,
                Size.LARGE);
    }

    /** Returns a request with the given API key, or an event or message of type {@code DATA} if the key is -1. */
    static Declaration generate(Random random, Names names, int apiKey, Size size) {
        boolean isEvent = apiKey < 0 && random.nextInt(3) == 0;
        // Most events start at version 1, and most messages at 0.
        int lowest = (random.nextInt(4) == 0) == isEvent ? 0 : 1;
        Versions versions = Versions.range(lowest, lowest + random.nextInt(4));
        Versions flexible = isEvent
                ? Versions.ALL
                : random.nextInt(4) == 0 ? Versions.NONE : Versions.from(random.nextInt(versions.highest() + 1));
        Struct body = new RandomTypes(random, names, flexible, isEvent, size)
                .struct(names.message(), new RandomTypes.Site(Location.MESSAGE_PACKAGE, versions, 0));
        boolean isDraft = !size.isEdited() && random.nextInt(3) == 0;
        return new Declaration(body, apiKey, versions, flexible, isEvent, isDraft);
    }
}
