@import dev.wirecord.explorer.site.TextBlock
@import dev.wirecord.explorer.site.VersionPage
@import dev.wirecord.logical.MessageAbout
@import dev.wirecord.schema.MessageSchema
@import java.util.List
@param VersionPage page
@param boolean custom = false
@param boolean isOwn = false
@param String notice = ""
@param List<MessageSchema> documented = List.of()
!{var subject = page.subject();}
@template.layout(custom = custom, title = subject.name() + " v" + page.version(), description = "Version " + page.version() + " of " + subject.name() + ", byte by byte.", content = @`
<p class="crumb"><a href="index.html">${subject.isApi() && !custom && !isOwn ? "All Kafka APIs" : "All messages"}</a></p>
<h1>${subject.name()} <span class="version">v${page.version()}</span></h1>
@if(!notice.isEmpty())
<p class="lead" role="note"><strong>${notice}</strong></p>
@endif
@for(var message : documented)
!{var label = subject.isApi() ? message.name() + ":" : "";}
@for(var block : TextBlock.split(MessageAbout.documentation(message)))
@if(!label.isEmpty() || !block.paragraph().isEmpty())
<p class="lead javadoc">@if(!label.isEmpty())<b>${label}</b> @endif${block.paragraph()}</p>
@endif
@if(!block.items().isEmpty())
<ul class="lead javadoc">@for(var item : block.items())<li>${item}</li>@endfor</ul>
@endif
!{label = "";}
@endfor
@endfor
<nav class="versions" aria-label="Versions">
<ol>
@for(var version : subject.versions())
<li><a href="${subject.file(version)}" aria-current="${version == page.version() ? "page" : null}">v${version}</a>@if(!subject.since(version).isEmpty())<span class="since">${subject.since(version)}</span>@endif</li>
@endfor
</ol>
@if(subject.versions().size() > 1)
<a class="compare" href="${subject.comparison(page.version())}">Compare versions</a>
@endif
</nav>
<dl class="facts">
@for(var fact : page.facts())
<div><dt>${fact.name()}</dt><dd>${fact.value()}</dd></div>
@endfor
</dl>
@template.legend(legend = page.legend())
<nav class="jump" aria-label="Messages">
<p>Example values: @for(var message : page.examples())<a href="#${message.id()}">${message.heading()}</a> @endfor</p>
<p>All zeros: @for(var message : page.smallest())<a href="#${message.id()}">${message.heading()}</a> @endfor</p>
</nav>
@for(var message : page.examples())
@template.message(message = message)
@endfor
<p class="lead smallest">${String.join(" ", page.intro())}</p>
@for(var message : page.smallest())
@template.message(message = message)
@endfor
`)
