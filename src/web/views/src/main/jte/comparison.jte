@import dev.wirecord.explorer.site.ComparisonPage
@param ComparisonPage page
@param boolean custom = false
@param boolean isOwn = false
@param String notice = ""
!{var subject = page.subject();}
!{var versions = subject.versions();}
@template.layout(custom = custom, title = subject.name() + ", versions compared", description = "What changed between the versions of " + subject.name() + ".", content = @`
<p class="crumb"><a href="index.html">${subject.isApi() && !custom && !isOwn ? "All Kafka APIs" : "All messages"}</a></p>
<h1>${subject.name()} <span class="version">versions compared</span></h1>
@if(!notice.isEmpty())
<p class="lead" role="note"><strong>${notice}</strong></p>
@endif
<nav class="versions" aria-label="Versions">
<ol>
@for(var version : versions)
<li><a href="${subject.file(version)}">v${version}</a>@if(!subject.since(version).isEmpty())<span class="since">${subject.since(version)}</span>@endif</li>
@endfor
</ol>
</nav>
<form class="pick" id="pick" autocomplete="off" hidden>
<div><label for="from">From</label><select id="from">@for(var version : versions)<option selected="${version == versions.get(versions.size() - 2)}">${version}</option>@endfor</select></div>
<div><label for="to">To</label><select id="to">@for(var version : versions)<option selected="${version == subject.latest()}">${version}</option>@endfor</select></div>
</form>
<p class="notice" id="unavailable" role="status" hidden></p>
<div class="pairs" id="pairs">
<p id="same" role="status" hidden>Choose two different versions.</p>
@for(var pair : page.pairs())
<section class="pair" id="${pair.id()}" aria-labelledby="${pair.id()}-heading">
<h2 id="${pair.id()}-heading">From v${pair.from()} to v${pair.to()}</h2>
@for(var side : pair.sides())
<h3>${side.heading()}</h3>
<p class="quiet">Smallest message: ${side.sizes()}.</p>
@if(side.changes().isEmpty())
<p>The fields and their encoding are unchanged.</p>
@else
<ul class="changes">
@for(var change : side.changes())
<li><span class="change ${change.style()}">${change.mark()}</span><span>${change.sentence()}</span></li>
@endfor
</ul>
@endif
@for(var note : side.notes())
<p class="quiet">@template.prose(text = note)</p>
@endfor
@endfor
</section>
@endfor
</div>
<h2>All versions at a glance</h2>
<p class="lead">● present, t0 tagged field with tag 0, ? nullable, – not in this version. Sizes are those of the smallest message, in bytes.</p>
@for(var matrix : page.matrices())
<div class="scroll" role="region" aria-label="${matrix.heading()} in all versions" tabindex="0">
<table class="matrix">
<caption>${matrix.heading()}</caption>
<thead><tr><th scope="col">Field</th>@for(var version : versions)<th scope="col" data-version="${version}">v${version}</th>@endfor</tr></thead>
<tbody>
@for(var row : matrix.rows())
<tr><th scope="row" class="d${2 * row.depth()}">${row.name()} <span class="type">${row.type()}</span></th>@for(int i = 0; i < versions.size(); i++)<td data-version="${versions.get(i)}">${row.marks().get(i)}</td>@endfor</tr>
@endfor
</tbody>
</table>
</div>
@endfor
<details>
<summary>All version pairs</summary>
<ul class="links">
@for(var pair : page.pairs())
<li><a href="#${pair.id()}">v${pair.from()} to v${pair.to()}</a></li>
@endfor
</ul>
</details>
`)
