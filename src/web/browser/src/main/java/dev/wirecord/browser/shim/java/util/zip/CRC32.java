package dev.wirecord.browser.shim.java.util.zip;

/** The checksum of gzip. */
public final class CRC32 extends Crc {

    public CRC32() {
        super(0xedb88320);
    }
}
