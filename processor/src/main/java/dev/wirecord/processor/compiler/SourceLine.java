package dev.wirecord.processor.compiler;

import java.nio.file.Path;

/** A line of a source file, whose first line has the number 1. */
public record SourceLine(Path file, long number) {}
