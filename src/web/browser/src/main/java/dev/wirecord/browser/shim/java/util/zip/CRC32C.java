package dev.wirecord.browser.shim.java.util.zip;

/** The checksum of record batches. */
public final class CRC32C extends Crc {

    public CRC32C() {
        super(0x82f63b78);
    }
}
