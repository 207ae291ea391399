package dev.wirecord.processor.model;

/**
 * Access through a record's accessors and its canonical constructor.
 *
 * @param overloaded whether arguments need exactly the components' types to select that constructor
 * @param hasOwnConstructor whether that constructor may have code that checks or changes its arguments
 */
public record RecordAccess(boolean overloaded, boolean hasOwnConstructor) implements StructAccess {

    /** The access to a record that the processor generates. */
    public static final RecordAccess GENERATED =
            new RecordAccess(/* overloaded= */ false, /* hasOwnConstructor= */ false);
}
