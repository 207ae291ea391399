@import dev.wirecord.explorer.site.releases.ReleasePage
@param ReleasePage page
@template.layout(title = "APIs by release", description = "The API versions that each Kafka release supports.", content = @`
<h1>APIs by release</h1>
<p class="lead">The API versions that the brokers and controllers of each Kafka release support. Bold ranges differ from the previous release. ${"*"} marks a range with unstable versions, which a broker advertises only if it is configured to.</p>
<div class="scroll" role="region" aria-label="Versions by release" tabindex="0">
<table class="matrix releases">
<thead><tr><th scope="col">API</th>@for(var release : page.releases())<th scope="col">${release}</th>@endfor</tr></thead>
<tbody>
@for(var row : page.rows())
<tr><th scope="row">@if(row.file().isEmpty())${row.name()}@else<a href="${row.file()}">${row.name()}</a>@endif</th>@for(var cell : row.cells())<td class="${cell.isNew() ? "new" : null}">${cell.text()}</td>@endfor</tr>
@endfor
</tbody>
</table>
</div>
`)
