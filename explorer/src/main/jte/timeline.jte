@import dev.wirecord.explorer.site.Layout
@import dev.wirecord.explorer.timeline.Timeline
@import dev.wirecord.explorer.timeline.TimelineBar
@param Timeline page
${Layout.standalone("Kafka requests, " + page.began(), "What clients and brokers said, request by request.", @`
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'self' file:; style-src 'self' file:; img-src 'self' file:; base-uri 'none'; form-action 'none'">
<link rel="stylesheet" href="assets/timeline.css">
<script src="assets/timeline.js" defer></script>
`, @`
<h1>What clients and brokers said</h1>
<dl class="facts">
<div><dt>Began</dt><dd>${page.began()}</dd></div>
<div><dt>Lasted</dt><dd>${page.length()}</dd></div>
<div><dt>Requests</dt><dd>${page.count(page.rows().size())}</dd></div>
<div><dt>With errors</dt><dd class="${page.wrong() > 0 ? "bad" : null}">${page.count(page.wrong())}</dd></div>
<div><dt>Without an answer</dt><dd class="${page.unanswered() > 0 ? "bad" : null}">${page.count(page.unanswered())}</dd></div>
</dl>
@for(var note : page.notes())
<p role="status">${note}</p>
@endfor
@if(!page.errors().isEmpty())
<ul class="found" aria-label="Errors, and when each came first">
@for(var error : page.errors())
<li><a href="#${error.first()}">${error.name()}</a> ${error.count() == 1 ? "once, at " : page.count(error.count()) + " times, first at "}${error.since()}</li>
@endfor
</ul>
@endif
@if(page.rows().size() > 1)
<svg class="bars" viewbox="0 0 ${TimelineBar.COUNT * 10} 100" preserveaspectratio="none" aria-hidden="true">
@for(var bar : page.bars())
<a href="#${bar.first()}" tabindex="-1"><title>${bar.text()}</title><rect class="room" x="${bar.place() * 10}" y="0" width="10" height="100"></rect><rect x="${bar.place() * 10 + 1}" y="${100 - bar.height()}" width="8" height="${bar.height()}"></rect><rect class="bad" x="${bar.place() * 10 + 1}" y="${100 - bar.wrong()}" width="8" height="${bar.wrong()}"></rect></a>
@endfor
</svg>
<p class="ends quiet" aria-hidden="true"><span>+0.000</span><span>requests over time</span><span>+${page.length()}</span></p>
@endif
<details class="connections">
<summary>${page.connections().size() == 1 ? "1 connection" : page.count(page.connections().size()) + " connections"}</summary>
<table class="list">
<thead><tr><th scope="col">Connection</th><th scope="col">Client</th><th scope="col" class="number">Requests</th><th scope="col" class="number">With errors</th><th scope="col" class="number">Without an answer</th></tr></thead>
<tbody>
@for(var connection : page.connections())
<tr><td><span class="lane k${connection.number() % 8}">${connection.number()}</span></td><th scope="row">${connection.text()}</th><td class="number">${connection.exchanges()}</td><td class="number">${connection.errors()}</td><td class="number">${connection.unanswered()}</td></tr>
@endfor
</tbody>
</table>
</details>
<form class="filters" id="filters" hidden>
@if(page.wrong() > 0)
<button type="button" id="wrong" aria-pressed="false">Errors only</button>
@endif
<select id="api" aria-label="API">
<option value="">All APIs</option>
@for(var api : page.apis())
<option value="${api.name()}">${api.name()} (${api.count()})</option>
@endfor
</select>
<select id="client" aria-label="Client">
<option value="">All clients</option>
<optgroup label="Clients">
@for(var client : page.clients())
<option value="${client.name()}">${client.name()} (${client.count()})</option>
@endfor
</optgroup>
<optgroup label="Connections">
@for(var connection : page.connections())
<option value="${connection.number()}">${connection.number()}: ${connection.text()} (${connection.exchanges()})</option>
@endfor
</optgroup>
</select>
<select id="error" aria-label="Error">
<option value="">Any outcome</option>
<option value="any">Any error (${page.wrong()})</option>
<option value="none">No answer (${page.unanswered()})</option>
@for(var error : page.errors())
<option>${error.name()}</option>
@endfor
</select>
<input type="search" id="words" aria-label="Words in the list" placeholder="Words in the list" autocomplete="off" spellcheck="false" aria-keyshortcuts="/">
<p id="left" role="status"></p>
</form>
<p class="heads" aria-hidden="true"><span>#</span><span>Time</span><span>Clock</span><span>Client</span><span>API</span><span>Bytes</span><span>Latency</span><span>Errors</span></p>
<div class="exchanges" id="exchanges">
<%-- Spaces are inside of the columns, where they cost no nodes of their own. --%>
@for(var rows : page.groups())
<ol>
@for(var row : rows)
<li id="${row.number()}" class="row ${row.styles()}" data-frames="${row.frames()}"><a href="#${row.number()}" tabindex="-1"><span class="at">${row.number()} </span><span class="after">${row.since()} </span><span class="clock">${row.clock()} </span><span class="client"><span class="lane k${row.connection() % 8}">${row.connection()}</span> ${row.client()} @if(!row.clientId().isEmpty())<i>${row.clientId()} </i>@endif</span><span class="api"><b>${row.api()}</b> ${row.version()} @if(row.inFlight() > 1)<small>${row.inFlight()} in flight</small> @endif</span><span class="sizes">${row.sizes()} </span><span class="latency l${row.latencyLevel()}">${row.latency()}</span>@if(row.hasRemark())<span class="errors"> @for(var error : row.errors())<b>${error}</b> @endfor${row.outcome().text()}</span>@endif</a></li>
@endfor
</ol>
@endfor
</div>
<noscript><p>With scripts, a click on a line explains its request and response byte by byte.</p></noscript>
<p class="quiet">Passwords, tokens and secret options are left out. ${page.hasValues() ? "What records say is in this folder." : "What records say is left out, too; their keys are there."}</p>
`)}
