/** Parsers for dumps with offsets: xxd, hexdump, od, tcpdump, Wireshark and debuggers. */
package dev.wirecord.explorer.input.dump;
