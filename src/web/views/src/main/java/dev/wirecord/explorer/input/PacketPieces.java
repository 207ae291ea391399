package dev.wirecord.explorer.input;

import dev.wirecord.explorer.input.literal.HexForm;
import dev.wirecord.explorer.input.text.PacketSign;
import dev.wirecord.net.capture.LoosePackets;
import java.util.ArrayList;
import java.util.List;

/** Strips the packet headers from input that starts with them. */
public final class PacketPieces {

    private PacketPieces() {}

    /** What the packets carry, in order; the same bytes when they are none. */
    public static GivenBytes without(GivenBytes given) {
        List<byte[]> packets = new ArrayList<>();
        int count = 0;
        for (Piece piece : given.pieces()) {
            packets.add(piece.bytes());
            // Classes of the network are needed for packets alone.
            count += PacketSign.isIn(piece.bytes()) && LoosePackets.isPacket(piece.bytes()) ? 1 : 0;
        }
        boolean isOfLines = given.form().equals(HexForm.FORM) && packets.size() > 1;
        if (isOfLines && count < packets.size()) {
            // The lines of one packet, or of anything else.
            return without(GivenBytes.of(given.form(), given.bytes()));
        }
        return count == 0 ? given : without(given, packets);
    }

    private static GivenBytes without(GivenBytes given, List<byte[]> packets) {
        LoosePackets read = new LoosePackets(packets);
        List<Piece> pieces = new ArrayList<>();
        for (LoosePackets.Said said : read.said()) {
            byte[] bytes = new byte[said.bytes().remaining()];
            said.bytes().duplicate().get(bytes);
            pieces.add(new Piece(said.isFirst() ? Speaker.ONE : Speaker.OTHER, said.connection(), bytes));
        }
        List<String> notes = new ArrayList<>(given.notes());
        if (read.missingBytes() > 0) {
            notes.add(read.missingBytes() + " bytes are missing because packets were lost or truncated.");
        }
        String form = packets.size() == 1 ? "a packet" : packets.size() + " packets";
        String source = given.form().isEmpty() ? "" : " in " + given.form();
        return new GivenBytes(form + source, pieces, notes, given.isExcerpt());
    }
}
