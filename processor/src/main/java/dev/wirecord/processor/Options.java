package dev.wirecord.processor;

/** The names of the processor options. They are constants, so using one loads no class. */
final class Options {

    static final String PROVIDER = "wirecord.provider";
    static final String LOCK = "wirecord.lock";
    static final String LOCK_MODE = "wirecord.lock.mode";
    static final String LOCK_BASE = "wirecord.lock.base";
    static final String SCHEMAS = "wirecord.schemas";
    static final String RELEASED_SCHEMAS = "wirecord.schemas.released";
    static final String EXPORT = "wirecord.export";

    private Options() {}
}
