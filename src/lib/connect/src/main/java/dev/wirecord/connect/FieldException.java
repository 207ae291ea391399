package dev.wirecord.connect;

/** A failed conversion, with the path of the field. The path is built only while the exception propagates. */
final class FieldException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private String path = "";

    private FieldException(RuntimeException cause) {
        super(cause.getMessage(), cause);
    }

    /** Prepends a field name, or an index in brackets, to the path of a failure. */
    static FieldException in(String parent, RuntimeException failure) {
        FieldException error = failure instanceof FieldException nested ? nested : new FieldException(failure);
        error.path = parent + (error.path.isEmpty() || error.path.startsWith("[") ? "" : ".") + error.path;
        return error;
    }

    @Override
    public String getMessage() {
        return path + ": " + super.getMessage();
    }
}
