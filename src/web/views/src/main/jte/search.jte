@import dev.wirecord.explorer.site.SearchPage
@import java.util.Map
@param SearchPage page
@param boolean live
@param boolean custom = false
@param Map<String, String> messageNames = Map.of()
@param Map<String, String> versions = Map.of()
@template.layout(custom = custom, title = "Search", description = custom ? "Search messages and fields." : "Search APIs, fields, errors and KIPs.", head = custom ? null : @`
<script src="assets/explainer.js" defer></script>
`, content = @`
<h1>Search</h1>
<form class="search" id="search" action="search.html" hidden="${!live}">
<label for="query">Find ${custom ? "messages and fields" : "APIs, fields, errors and KIPs"} by words in their names</label>
<input type="search" id="query" name="q" value="${page.query()}" autocomplete="off" spellcheck="false" aria-describedby="found" aria-keyshortcuts="/">
<p id="found" role="status" data-thing="result">@if(page.isEmpty())No results.@endif</p>
</form>
@if(!page.messages().isEmpty())
!{var hasKeys = !custom || page.messages().stream().anyMatch(each -> !each.key().isEmpty());}
<table class="list results">
<caption>${custom ? "Messages" : "APIs and messages"}</caption>
<thead><tr><th scope="col">Name</th>@if(hasKeys)<th scope="col">Key</th>@endif</tr></thead>
<tbody class="messages">
@for(var message : page.messages())
<tr class="entry" data-messages="${messageNames.get(message.key())}" hidden="${page.hidden().contains(message.name())}"><th scope="row"><a href="${message.file()}" data-versions="${versions.get(message.name())}">${message.name()}</a></th>@if(hasKeys)<td class="key">${message.key()}</td>@endif</tr>
@endfor
</tbody>
</table>
@endif
@if(!page.fields().isEmpty())
<table class="list results">
<caption>Fields</caption>
<thead><tr><th scope="col">Name</th><th scope="col">In</th></tr></thead>
<tbody>
@for(var field : page.fields())
<tr class="entry" hidden="${page.hidden().contains(field.name())}"><th scope="row">${field.name()}</th><td><ul class="places">@for(var place : field.places())<li><a href="${place.link()}">${place.message()}</a> <span>${place.text()}</span></li>@endfor</ul></td></tr>
@endfor
</tbody>
</table>
@endif
@if(!page.errors().isEmpty())
<table class="list results">
<caption>Errors</caption>
<thead><tr><th scope="col">Name</th><th scope="col">Code</th><th scope="col">Meaning</th></tr></thead>
<tbody>
@for(var row : page.errors())
<tr class="entry" data-error="${row.error().code()}" hidden="${page.hidden().contains(row.error().name())}"><th scope="row"><a href="errors.html#${row.error().code()}">${row.error().name()}</a> <span class="exception">${row.origin().exception()}</span></th><td class="key">${row.error().code()}</td><td>${row.error().meaning()}</td></tr>
@endfor
</tbody>
</table>
@endif
@if(!page.proposals().isEmpty())
<table class="list results">
<caption>Kafka Improvement Proposals</caption>
<thead><tr><th scope="col">Name</th><th scope="col">Mentions in schemas</th></tr></thead>
<tbody>
@for(var proposal : page.proposals())
<tr class="entry" data-prose hidden="${page.hidden().contains(proposal.name())}"><th scope="row"><a href="${proposal.address()}">${proposal.name()}</a></th><td><ul class="places">@for(var place : proposal.places())<li><a href="${place.link()}">${place.message()}</a> <span>${place.text()}</span></li>@endfor</ul></td></tr>
@endfor
</tbody>
</table>
@endif
`)
