@import dev.wirecord.explorer.site.EnumerationPage
@param EnumerationPage page
@template.layout(title = "Enumerations", description = "The values of the enumerated fields in Kafka's messages.", content = @`
<h1>Enumerations</h1>
<p class="lead">The values of each enumeration, and the fields that use it. <a href="errors.html">Error codes</a> are on a separate page.</p>
@for(var section : page.sections())
<section class="enumeration" id="${section.id()}">
<h2>${section.numbers().name()}</h2>
@if(section.numbers().isBits())
<p class="quiet">Bit flags, by bit position from 0.</p>
@endif
<dl class="numbers">
@for(var number : section.numbers().names().entrySet())
<div><dt>${number.getKey()}</dt><dd>${number.getValue()}</dd></div>
@endfor
</dl>
<ul class="holders">
@for(var field : section.fields())
<li><a href="${field.file()}">${field.name()}</a></li>
@endfor
</ul>
</section>
@endfor
`)
