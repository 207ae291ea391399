package dev.wirecord.net.mock.group.share;

import java.util.List;

/**
 * An acknowledgement batch of a ShareFetch or ShareAcknowledge request.
 *
 * @param first the first offset
 * @param last the last offset, inclusive
 * @param types one acknowledge type for each offset, or one for all
 */
public record Acknowledgement(long first, long last, List<Byte> types) {

    /** Marks an offset without a record, such as a transaction marker. */
    static final byte GAP = 0;

    static final byte ACCEPT = 1;
    static final byte RELEASE = 2;
    static final byte REJECT = 3;
    static final byte RENEW = 4;

    /** Returns whether the batches of a partition are well-formed and in ascending order. */
    public static boolean areValid(List<Acknowledgement> batches, boolean allowsRenew) {
        long previous = -1;
        int maxType = allowsRenew ? RENEW : REJECT;
        for (Acknowledgement batch : batches) {
            int count = batch.types.size();
            if (batch.first < previous
                    || batch.first > batch.last
                    || (count != 1 && count != batch.last - batch.first + 1)
                    || batch.types.stream().anyMatch(type -> type < GAP || type > maxType)) {
                return false;
            }
            previous = batch.last;
        }
        return true;
    }

    byte type(long offset) {
        return types.get(types.size() == 1 ? 0 : (int) (offset - first));
    }
}
