@import dev.wirecord.explorer.site.ErrorPage
@param ErrorPage page
@template.layout(title = "Error codes", description = "What the error codes in Kafka's responses mean.", content = @`
<h1>Error codes</h1>
<p class="lead">The error codes in responses, with their meaning and the corresponding exception in Kafka's Java clients. Clients retry after a retriable error.</p>
<div class="scroll" role="region" aria-label="Error codes" tabindex="0">
<table class="list errors">
<thead><tr><th scope="col" class="number">Code</th><th scope="col">Error</th></tr></thead>
<tbody>
@for(var row : page.rows())
<tr class="entry" id="${row.error().code()}"><td class="number">${row.error().code()}</td><th scope="row"><a href="#${row.error().code()}">${row.error().name()}</a>@if(row.error().isRetriable()) <span class="tag">retriable</span>@endif <span class="exception">${row.origin().exception()}@if(!row.origin().release().isEmpty()), since Kafka ${row.origin().release()}@endif</span><p>${row.error().meaning()}</p></th></tr>
@endfor
</tbody>
</table>
</div>
`)
