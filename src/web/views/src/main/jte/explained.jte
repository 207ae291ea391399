@import dev.wirecord.explorer.site.LegendEntry
@import dev.wirecord.explorer.site.MessageView
@import dev.wirecord.explorer.site.paging.Pager
@import java.util.List
@param List<String> notes
@param List<MessageView> views
@param Pager pager
@param String form = null
@param boolean hasLegend = true
@for(var note : notes)
<p role="status">${note}</p>
@endfor
@template.pager(pager = pager, form = form, isTop = true)
@if(hasLegend)
@template.legend(legend = LegendEntry.of(views))
@endif
@for(var view : views)
@template.message(message = view, form = form)
@endfor
@template.pager(pager = pager, form = form, isTop = false)
