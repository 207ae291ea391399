/** Parsers for dumps with offsets: xxd, hexdump, od, tcpdump, Wireshark and debuggers. Internal: its types may change in any release. */
package dev.wirecord.explorer.input.dump;
