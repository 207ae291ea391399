@import dev.wirecord.explorer.site.EnumerationPage
@param EnumerationPage page
@template.layout(title = "Enumerations", description = "What the numbers in Kafka's messages stand for.", content = @`
<h1>Enumerations</h1>
<p class="lead">Numbers in messages that stand for something, by the fields that hold them. <a href="errors.html">Error codes</a> have a page of their own.</p>
@for(var section : page.sections())
<section class="enumeration" id="${section.id()}">
<h2>${section.numbers().name()}</h2>
@if(section.numbers().isBits())
<p class="quiet">A bit each, counted from 0.</p>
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
