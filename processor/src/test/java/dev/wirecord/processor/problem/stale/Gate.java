package dev.wirecord.processor.problem.stale;

/** The class of an earlier build, for the problem folder that imports this record again. */
public record Gate(int lane) {}
