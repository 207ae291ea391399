package dev.wirecord.processor.model;

/**
 * Access through a record's accessors and its canonical constructor.
 *
 * @param overloaded whether arguments need exactly the components' types to select that constructor
 */
public record RecordAccess(boolean overloaded) implements StructAccess {

    /** The access to a record that the processor generates. */
    public static final RecordAccess GENERATED = new RecordAccess(/* overloaded= */ false);
}
