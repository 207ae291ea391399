@import dev.wirecord.explorer.site.paging.Scope.PageRange
@param PageRange pages
@param String form
@if(pages.first() == pages.last())on page @else${""}on pages @template.turn(page = pages.first(), form = form) to @endif@template.turn(page = pages.last(), form = form)