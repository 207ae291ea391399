package dev.wirecord.explorer.serve;

import dev.wirecord.explorer.input.FoundMessages;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Forms that have files: {@code multipart/form-data}, as RFC 7578 describes it. */
final class FormParts {

    private static final Pattern BOUNDARY =
            Pattern.compile("multipart/form-data\\s*;.*?boundary=\"?([^\";]+)\"?.*", Pattern.CASE_INSENSITIVE);

    private static final Pattern NAME = Pattern.compile("(?i)content-disposition:.*?;\\s*name=\"([^\"]*)\"");
    private static final Pattern FILE_NAME = Pattern.compile("(?i);\\s*filename=\"[^\"]");
    private static final byte[] END_OF_HEAD = "\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    /** The part whose content replaces the input if a file was chosen, even an empty one. */
    private static final String FILE = "file";

    private FormParts() {}

    /**
     * The fields of a form.
     *
     * @param mediaType the form's content type, or null
     * @param form its bytes, which are not the same afterwards
     */
    static FormFields parse(String mediaType, byte[] form) {
        Matcher boundary = BOUNDARY.matcher(mediaType == null ? "" : mediaType);
        return boundary.matches() ? parts(form, boundary.group(1)) : FormFields.parse(form);
    }

    private static FormFields parts(byte[] form, String boundary) {
        byte[] delimiter = ("\r\n--" + boundary).getBytes(StandardCharsets.ISO_8859_1);
        Map<String, String> values = new HashMap<>();
        // The first delimiter has no line before it.
        int start = delimiter.length - 2;
        boolean hasFile = false;
        while (start < form.length) {
            int head = indexOf(form, END_OF_HEAD, start);
            int end = indexOf(form, delimiter, head);
            if (end == form.length) {
                break;
            }
            String headers = new String(form, start, head - start, StandardCharsets.UTF_8);
            Matcher name = NAME.matcher(headers);
            int content = head + END_OF_HEAD.length;
            if (name.find()
                    && (content < end
                            || (content == end && FILE_NAME.matcher(headers).find()))) {
                boolean isFile = name.group(1).equals(FILE);
                String value = isFile
                        ? FoundMessages.textOf(Arrays.copyOfRange(form, content, end))
                        : new String(form, content, end - content, StandardCharsets.UTF_8);
                values.put(isFile ? ExplainForm.INPUT : name.group(1), value);
                hasFile |= isFile;
            }
            start = end + delimiter.length;
        }
        if (hasFile) {
            // These fields belong to the previous input.
            values.keySet().removeAll(Set.of(ExplainForm.KEPT, ExplainForm.PAGE, ExplainForm.GO_TO));
        }
        return new FormFields(values);
    }

    /** Where a sequence begins, at an index or behind it; the end of the bytes where it is missing. */
    private static int indexOf(byte[] bytes, byte[] sequence, int from) {
        for (int i = from; i <= bytes.length - sequence.length; i++) {
            if (bytes[i] == sequence[0] && Arrays.equals(bytes, i, i + sequence.length, sequence, 0, sequence.length)) {
                return i;
            }
        }
        return bytes.length;
    }
}
