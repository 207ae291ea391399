@import dev.wirecord.explorer.site.LegendEntry
@import dev.wirecord.explorer.site.MessageView
@import java.util.List
@param List<String> notes
@param List<MessageView> views
@for(var note : notes)
<p role="status">${note}</p>
@endfor
@if(!views.isEmpty())
@template.legend(legend = LegendEntry.of(views))
@for(var view : views)
@template.message(message = view)
@endfor
@endif
