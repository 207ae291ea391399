package dev.wirecord.explorer.json;

/** The JSON representation of enumeration values. */
public enum NumbersForm {
    /** The number, as kafka-clients' JSON converters write it. */
    NUMBER,
    /** Its name, which {@link JsonEncoder} reads as well; for bits an array of those that are set. */
    NAME
}
