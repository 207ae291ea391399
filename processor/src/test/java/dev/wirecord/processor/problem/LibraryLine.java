package dev.wirecord.processor.problem;

/** A record that a problem folder finds on its class path. */
public record LibraryLine(String id) {}
