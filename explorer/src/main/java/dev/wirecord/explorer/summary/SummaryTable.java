package dev.wirecord.explorer.summary;

import java.util.List;
import java.util.Set;

/**
 * A section of the summary, which terminals and pages lay out in their own way. All text has been made visible.
 *
 * @param id a stable name for the section
 * @param title the heading
 * @param note an explanation; may be empty
 * @param columns the column headings
 * @param numeric the indexes of the right-aligned columns
 * @param rows the cells; a line feed separates the items in a cell of the last column
 */
public record SummaryTable(
        String id, String title, String note, List<String> columns, Set<Integer> numeric, List<List<String>> rows) {}
