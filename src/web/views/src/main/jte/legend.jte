@import dev.wirecord.explorer.site.LegendEntry
@import java.util.List
@param List<LegendEntry> legend
<ul class="legend" aria-label="Colours of the bytes">
@for(var entry : legend)
<li><span class="swatch ${entry.style()}" aria-hidden="true"></span>${entry.label()}</li>
@endfor
</ul>
