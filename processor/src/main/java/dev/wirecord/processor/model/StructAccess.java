package dev.wirecord.processor.model;

/** How generated code reads the values of a struct's Java type, and constructs it. It says nothing about the fields. */
public sealed interface StructAccess permits RecordAccess, ClassAccess {}
