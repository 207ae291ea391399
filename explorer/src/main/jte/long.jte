@import dev.wirecord.explorer.serve.LongPage
@import dev.wirecord.explorer.site.Layout
@param LongPage page
${Layout.inSite("Explain bytes", "A long message, abridged.", @`
<h1>Explain bytes</h1>
<p class="lead">This message is long: the page shows its beginning, its end, and any errors in between. <code>wirecord explain --all</code> shows everything.</p>
@for(var note : page.notes())
<p role="status">${note}</p>
@endfor
<pre class="long" tabindex="0">
${page.text()}</pre>
<p><a href="explain.html">Explain another message</a></p>
`)}
