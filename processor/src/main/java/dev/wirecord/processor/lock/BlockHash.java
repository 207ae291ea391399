package dev.wirecord.processor.lock;

import dev.wirecord.processor.model.Hashes;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The hash line of a block. Git merges two edits of a block cleanly if they are a few lines apart, although neither was
 * checked against the other. Both change this line, so they conflict.
 *
 * @param layout covers what no documented manual edit changes, so a mismatch reveals a conflict that was resolved by
 *     keeping one side's hash and both sides' fields
 * @param text covers the whole block, and is not verified
 */
record BlockHash(String layout, String text) {

    static BlockHash of(LockedMessage block) {
        return new BlockHash(Hashes.sha256(layout(block.fields()), 4), Hashes.sha256(LockText.withoutHash(block), 4));
    }

    /** Returns the input of the layout hash. It is part of format 3, and must not change. */
    private static String layout(List<LockedField> fields) {
        return fields.stream()
                .map(field -> String.join(
                        " ",
                        field.type(),
                        field.versions().toString(),
                        String.valueOf(field.tag()),
                        field.tagged().toString(),
                        field.nullable().toString(),
                        String.valueOf(field.flexible()),
                        field.defaultText(),
                        layout(field.fields())))
                .collect(Collectors.joining("\n", "{", "}"));
    }

    @Override
    public String toString() {
        return "hash " + layout + "-" + text;
    }
}
