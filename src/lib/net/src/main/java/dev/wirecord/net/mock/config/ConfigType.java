package dev.wirecord.net.mock.config;

/** The config types, with their ids in DescribeConfigs. */
public enum ConfigType {
    /** True or false. */
    BOOLEAN(1),
    /** A string, possibly from a fixed set. */
    STRING(2),
    /** A 32-bit integer. */
    INT(3),
    /** A 16-bit integer. */
    SHORT(4),
    /** A 64-bit integer. */
    LONG(5),
    /** A floating-point number. */
    DOUBLE(6),
    /** A comma-separated list. */
    LIST(7);

    private final int id;

    ConfigType(int id) {
        this.id = id;
    }

    /** Returns the id in DescribeConfigs. */
    public byte id() {
        return (byte) id;
    }
}
