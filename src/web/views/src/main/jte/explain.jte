@import dev.wirecord.explorer.site.ExplainPage
@param ExplainPage page
@param boolean live
@param boolean custom = false
!{var result = page.result();}
@template.layout(custom = custom, title = "Explain bytes", description = "Paste a message and see what each byte is.", head = live ? null : @`
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'self' file:; style-src 'self' file:; img-src 'self' file:; base-uri 'none'; form-action 'none'">
<script src="assets/schemas.js" defer></script>
<script src="assets/explainer.js" defer></script>
<script src="assets/explain.js" defer></script>
`, content = @`
<h1>Explain bytes</h1>
@if(!live)
<p class="lead">Paste messages as hex, a dump, a literal or a log line, and see what each byte is. The bytes stay in your browser.</p>
@if(custom)
<p>Paste a record key or value with its two-byte version prefix, and its message is detected.</p>
@endif
<noscript><p class="failure">This page needs JavaScript, which is disabled. <code>wirecord serve</code> serves the same page without JavaScript, and <code>wirecord explain</code> explains bytes in a terminal.</p></noscript>
@elseif(result == null)
<p class="lead">Paste messages as hex, a dump, a literal or a log line, or the JSON of a body, and see what each byte is. Nothing leaves this machine.</p>
@endif
<details class="again" open="${result == null}" hidden="${!live}">
<summary>${result == null ? "Your message" : "Change the input"}</summary>
<form class="ask" method="post" action="${live ? "explain.html" : null}" enctype="${live ? "multipart/form-data" : null}" id="ask" autocomplete="off">
<div>
<label for="input">${live ? "Bytes or JSON" : "Bytes"}</label>
<textarea id="input" name="input" spellcheck="false" aria-invalid="${!page.error().isEmpty() ? "true" : null}" aria-describedby="${!page.error().isEmpty() ? "error" : null}">
${page.isInputShown() ? page.input() : ""}</textarea>
@if(!page.isInputShown())
<input type="hidden" name="kept" value="${page.input()}">
<p id="kept">Your input is too long to show here. It is kept until you paste other input or choose a file.</p>
@endif
</div>
<div>
<label for="file">${live ? "Or a file with bytes, hex or JSON" : "Or choose a file, or drop one on the page"}</label>
<input type="file" id="file" name="file">
</div>
@if(!page.error().isEmpty())
<p class="failure" id="error" role="alert">${page.error()}</p>
@endif
<div class="choices">
<div>
<label for="message">Message</label>
<select id="message" name="message">
<option value="" selected="${page.choice().message().isEmpty()}">Detect automatically</option>
@if(!custom || !page.requests().isEmpty())
<optgroup label="Requests">
@for(var name : page.requests())
<option selected="${name.equals(page.choice().message())}">${name}</option>
@endfor
</optgroup>
<optgroup label="Responses">
@for(var name : page.responses())
<option selected="${name.equals(page.choice().message())}">${name}</option>
@endfor
</optgroup>
@endif
<optgroup label="Other messages">
@for(var name : page.others())
<option selected="${name.equals(page.choice().message())}">${name}</option>
@endfor
</optgroup>
</select>
</div>
<div>
<label for="version">Version</label>
<input type="number" id="version" name="version" min="0" max="32767" placeholder="highest" value="${page.choice().version()}">
</div>
<div>
<label for="frame">The bytes are</label>
<select id="frame" name="frame">
<option value="yes" selected="${page.choice().isFrame()}">size, header and body</option>
<option value="no" selected="${!page.choice().isFrame()}">the body only</option>
</select>
</div>
</div>
<button type="submit">Explain</button>
</form>
</details>
@if(!live)
<div id="explained" role="region" aria-label="Explanation" tabindex="-1"></div>
@endif
@if(result != null)
@if(!result.whyPrivate().isEmpty())
<p class="quiet">${result.whyPrivate()}</p>
@elseif(result.link().isEmpty())
<p class="quiet">A link to this message would be too long to share.</p>
@else
<p class="quiet"><a id="link" href="${result.link()}">Link to this message</a> (the URL contains your input).</p>
@endif
@template.explained(notes = result.page().notes(), views = result.page().views(), pager = result.page().pager(), form = "ask")
@endif
`)
