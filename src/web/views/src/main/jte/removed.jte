@import dev.wirecord.explorer.site.releases.RemovedVersion
@param RemovedVersion page
!{var current = page.current();}
@template.layout(title = page.api() + " v" + page.version() + ", removed", description = "Kafka " + page.removedIn() + " removed version " + page.version() + " of " + page.api() + ".", content = @`
<p class="crumb"><a href="index.html">All Kafka APIs</a></p>
<h1>${page.api()} <span class="version">v${page.version()}</span></h1>
<p class="lead" role="note"><strong>Kafka ${page.removedIn()} removed ${current == null ? "this API" : "this version"}.</strong> The last release that supports it is Kafka ${page.lastRelease()}.</p>
@if(current != null)
!{int oldest = current.versions().get(0);}
<p>The oldest supported version is <a href="${current.file(oldest)}">v${oldest}</a>.</p>
@endif
<p><a href="releases.html">Releases</a> lists the versions of each Kafka release, and <a href="explain.html">Explain bytes</a> still decodes the versions of Kafka 3.9.</p>
`)
