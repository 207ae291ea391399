<%-- The address may be in any directory, so the links are absolute. --%>
@template.layout(root = "/", title = "Page not found", description = "There is no page at this address.", content = @`
<h1>Page not found</h1>
<p class="lead">There is no page at this address. See the <a href="/index.html">list of all messages</a>, or <a href="/search.html">search</a> for a name.</p>
`)
