package dev.wirecord.properties;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.properties.DeclarationSource.Identity;
import dev.wirecord.properties.LockedBuild.Result;
import dev.wirecord.schema.Versions;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Takes events by name through edits, reverts and merges, and passes values between all of their releases and copies. */
final class NamedHistories {

    private static final int EVENTS = 10;
    private static final int VALUES = 3;

    /** A compiled release, branch or copy of one event. */
    private record Program(Declaration event, ClassLoader loader) {

        @SuppressWarnings("unchecked") // it only gets values of its own loader
        MessageCodec<Object> codec() throws ReflectiveOperationException {
            return (MessageCodec<Object>) CompiledDeclarations.codec(event, loader);
        }
    }

    private final Case each;
    private final Path folder;
    private final List<NamedEdits> edits;
    private final List<List<Program>> programs = new ArrayList<>();

    NamedHistories(Case each, Path folder) {
        this.each = each;
        this.folder = folder;
        this.edits = IntStream.range(0, EVENTS)
                .mapToObj(i -> new NamedEdits(each.random(), "p" + i))
                .toList();
    }

    void check() throws IOException, ReflectiveOperationException, Rewriter.Rejection {
        try (LockedBuild build = new LockedBuild(folder, NamedHistories::source)) {
            List<Declaration> first = accept(build, i -> edits.get(i).first());
            accept(
                    build,
                    i -> i % 3 == 0
                            ? edits.get(i).remove(first.get(i))
                            : edits.get(i).reorder(edits.get(i).add(first.get(i))));
            for (int i = 0; i < EVENTS; i++) {
                // The lock of the first release has a field that was removed later, but lacks one that was added.
                List<String> errors = build.revertErrors(first.get(i));
                each.input("the reverted source", source(first.get(i)).toString());
                assertEquals(i % 3 == 0, errors.isEmpty(), errors.toString());
                errors.forEach(error -> assertTrue(error.startsWith("[LockBaseChanged]"), error));
            }
            // The lock keeps what was deployed, as that of the target branch does.
            accept(build, first::get);

            List<String> base = first.stream().map(build::blocks).toList();
            List<Declaration> theirs = accept(build, i -> edits.get(i).addText(first.get(i)));
            IntStream.range(0, EVENTS).forEach(i -> build.setBlocks(first.get(i), base.get(i)));
            List<Declaration> ours =
                    accept(build, i -> edits.get(i).reorderAndBox(edits.get(i).addText(first.get(i))));
            List<Declaration> merged = accept(build, i -> NamedEdits.merge(ours.get(i), theirs.get(i)));

            List<Result> rejected = build.compile(all(i -> i == 0
                    ? merged.get(i)
                    : i % 2 == 0 ? edits.get(i).renameText(merged.get(i)) : NamedEdits.retypeText(merged.get(i))));
            // The first one is unchanged, because a build needs a source that compiles.
            for (int i = 1; i < EVENTS; i++) {
                String errors = rejected.get(i).errors().toString();
                assertTrue(errors.startsWith(i % 2 == 0 ? "[[LockFieldRenamed]" : "[[LockFieldChanged]"), errors);
            }
            checkWithCopies(all(i -> edits.get(i).copy(merged.get(i))));
        }
    }

    /** Prints the events of every other package as classes. */
    private static DeclarationSource source(Declaration event) {
        boolean hasClasses = event.body().name().packageName().hashCode() % 2 == 0;
        return new DeclarationSource(event, hasClasses, Identity.FIELD_AND_CASE_NAME);
    }

    private static List<Declaration> all(IntFunction<Declaration> event) {
        return IntStream.range(0, EVENTS).mapToObj(event).toList();
    }

    private List<Declaration> accept(LockedBuild build, IntFunction<Declaration> edit) throws IOException {
        List<Declaration> events = all(edit);
        List<Result> results = build.compile(events);
        for (int i = 0; i < EVENTS; i++) {
            each.input("the source", source(events.get(i)).toString());
            assertEquals(List.of(), results.get(i).errors());
        }
        programs.add(IntStream.range(0, EVENTS)
                .mapToObj(i -> new Program(events.get(i), results.get(i).loader()))
                .toList());
        return events;
    }

    private void checkWithCopies(List<Declaration> copies)
            throws IOException, ReflectiveOperationException, Rewriter.Rejection {
        List<DeclarationSource> sources = copies.stream()
                .map(copy -> new DeclarationSource(copy, /* hasClasses= */ false, Identity.FIELD_AND_CASE_NAME))
                .toList();
        try (URLClassLoader loader =
                CompiledDeclarations.compileSources(sources, folder, CompiledDeclarations.PROVIDER_OPTION)) {
            programs.add(copies.stream().map(copy -> new Program(copy, loader)).toList());
            for (int i = 0; i < EVENTS; i++) {
                for (List<Program> writers : programs) {
                    for (List<Program> readers : programs) {
                        checkSharedFields(writers.get(i), readers.get(i));
                    }
                }
                checkTools(programs.get(programs.size() - 2).get(i));
            }
        }
    }

    private void checkSharedFields(Program writer, Program reader) throws ReflectiveOperationException {
        each.input("the writer and the reader", source(writer.event()) + "" + source(reader.event()));
        for (int i = 0; i < VALUES; i++) {
            Object written = nextValue(writer);
            Object read = reader.codec().at(1).decode(writer.codec().at(1).encode(written));
            assertEquals(
                    SharedFields.of(
                            written, writer.event().body(), reader.event().body()),
                    SharedFields.of(read, reader.event().body(), writer.event().body()));
        }
    }

    /** Checks that the tools, which have only the exported schema, write the bytes of the codec. */
    private void checkTools(Program program) throws IOException, ReflectiveOperationException, Rewriter.Rejection {
        each.input("the source", source(program.event()).toString());
        Path file = Files.writeString(
                Files.createTempDirectory(folder, "schema").resolve("Message.json"),
                SchemaPrinter.print(program.codec().schema()));
        for (Rewriter tool :
                List.of(Rewriter.schemaJson(file), Rewriter.connect(file, Map.of()), Rewriter.command(file))) {
            for (int i = 0; i < VALUES; i++) {
                String stored =
                        "0001" + HexFormat.of().formatHex(program.codec().at(1).encode(nextValue(program)));
                assertEquals(stored, tool.rewrite(stored, Versions.from(1)));
            }
        }
    }

    private Object nextValue(Program program) {
        return new DeclarationValues(
                        new JavaObjects(program.loader()),
                        program.event(),
                        1,
                        each.random().nextLong(),
                        Set.of())
                .next(program.event().body());
    }
}
