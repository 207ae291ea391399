package dev.wirecord.explorer.input.text;

/** Detects possible packets without loading the packet parser. */
public final class PacketSign {

    /** Where the Internet Protocol can begin: at once, or behind loopback, Ethernet with and without a VLAN, or Linux' headers. */
    private static final int[] STARTS = {0, 4, 14, 16, 18, 20, 22};

    private static final int SHORTEST = 40;

    private PacketSign() {}

    /** Whether bytes have the numbers of IP and TCP where packets have them. */
    public static boolean isIn(byte[] bytes) {
        for (int start : STARTS) {
            int version = bytes.length < start + SHORTEST ? 0 : (bytes[start] & 0xf0) >> 4;
            if ((version == 4 && bytes[start + 9] == 6) || (version == 6 && bytes[start + 6] == 6)) {
                return true;
            }
        }
        return false;
    }
}
