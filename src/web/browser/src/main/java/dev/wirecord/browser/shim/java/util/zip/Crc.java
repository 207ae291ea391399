package dev.wirecord.browser.shim.java.util.zip;

/** A cyclic redundancy check of 32 bits, the lowest first. */
abstract class Crc implements Checksum {

    private final int[] table = new int[256];
    private int value = -1;

    Crc(int polynomial) {
        for (int i = 0; i < table.length; i++) {
            int remainder = i;
            for (int bit = 0; bit < 8; bit++) {
                remainder = remainder >>> 1 ^ ((remainder & 1) == 0 ? 0 : polynomial);
            }
            table[i] = remainder;
        }
    }

    @Override
    public void update(int each) {
        value = value >>> 8 ^ table[(value ^ each) & 0xff];
    }

    @Override
    public long getValue() {
        return ~value & 0xffffffffL;
    }

    @Override
    public void reset() {
        value = -1;
    }
}
