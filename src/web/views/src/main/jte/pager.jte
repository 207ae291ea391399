@import dev.wirecord.explorer.site.paging.Pager
@param Pager pager
@param String form
@param boolean isTop
<%-- On the served page, the controls submit the form with the input. Elsewhere, site.js handles them. --%>
@if(pager.isPaged())
<form class="pager" aria-label="${isTop ? "Pages" : "Adjacent pages"}" autocomplete="off">
<b>Page ${pager.page()}@if(pager.last() > 0) of ${pager.last()}@endif</b>
@if(isTop)
<span><label>Go to page <input type="number" name="goto" form="${form}" min="1" max="${pager.last() > 0 ? pager.last() : 999_999_999}"></label> <button form="${form}">Go</button></span>
@endif
<span><button form="${form}" name="page" value="${pager.page() - 1}" formnovalidate disabled="${pager.page() == 1}">Previous</button> <button form="${form}" name="page" value="${pager.page() + 1}" formnovalidate disabled="${pager.page() == pager.last()}">Next</button></span>
</form>
@elseif(pager.isPartial() && isTop)
<form class="pager"><span>This overview abridges long lists and values.</span> <button class="all" form="${form}" name="page" value="1">Show all</button></form>
@endif
