/** Decides what a page shows of long input: an overview, or one page of everything. */
@NullMarked
package dev.wirecord.explorer.site.paging;

import org.jspecify.annotations.NullMarked;
