@import dev.wirecord.explorer.site.IndexPage
@import dev.wirecord.explorer.site.Subject
@import dev.wirecord.schema.MessageType
@import java.util.List
@import java.util.Map
@param IndexPage page
@param boolean custom = false
@param Map<String, String> messageNames = Map.of()
@param Map<String, String> versions = Map.of()
@param List<Subject> own = List.of()
@param List<Subject> replacements = List.of()
!{var hasCustom = custom || !own.isEmpty();}
@template.layout(custom = custom, title = hasCustom ? "All messages" : "All Kafka APIs", description = hasCustom ? "Every version of every message, byte by byte." : "Every API of Kafka, in every version, byte by byte.", content = @`
@if(hasCustom)
<h1>All messages</h1>
<p class="lead">Every version of every message: its fields, its encoding byte by byte, and what changed between versions.</p>
@else
<h1>All Kafka APIs</h1>
<p class="lead">Every message of Kafka's wire protocol, in every version, byte by byte: what each byte is, why it is there, and which line of the schema it comes from.</p>
@endif
<div class="search" id="search" hidden>
<label for="query">${custom ? "Find a message by its name" : "Find an API by its name or key"}</label>
<input type="search" id="query" autocomplete="off" spellcheck="false" aria-describedby="found" aria-keyshortcuts="/">
<p id="found" role="status" data-thing="message"></p>
<p><a id="more" href="search.html">${custom ? "Search fields as well" : "Search fields, errors and KIPs as well"}</a></p>
</div>
@if(!own.isEmpty())
<div class="scroll" role="region" aria-labelledby="own" tabindex="0">
<table class="list">
<caption id="own">Your messages</caption>
<thead><tr><th scope="col" class="number">Key</th><th scope="col">Name</th><th scope="col">Kind</th><th scope="col">Versions</th><th scope="col">Flexible</th></tr></thead>
<tbody class="messages">
@for(var subject : own)
!{var message = subject.first();}
!{var key = message.type() == MessageType.REQUEST || message.type() == MessageType.RESPONSE ? String.valueOf(subject.apiKey()) : "";}
<tr class="entry" data-messages="${messageNames.get(key)}"><td class="number">${key}</td><th scope="row"><a href="${subject.file()}" data-versions="${versions.get(subject.name())}">${subject.name()}</a></th><td>${subject.isApi() ? "API" : message.type().kafkaName()}@if(replacements.contains(subject)) <span class="tag">replaces Kafka's</span>@endif</td><td>${message.versions().toString()}@if(message.latestVersionUnstable()) <span class="tag">latest unstable</span>@endif</td><td>${message.flexible().toString()}</td></tr>
@endfor
</tbody>
</table>
</div>
@endif
@if(!custom || !page.apis().isEmpty())
<div class="scroll" role="region" aria-labelledby="apis" tabindex="0">
<table class="list">
<caption id="apis">${own.isEmpty() ? "APIs" : "Kafka APIs"}</caption>
<thead><tr><th scope="col" class="number">Key</th><th scope="col">Name</th><th scope="col">Versions</th><th scope="col">Flexible</th><th scope="col">Listeners</th></tr></thead>
<tbody class="messages">
@for(var api : page.apis())
<tr class="entry" data-messages="${messageNames.get(String.valueOf(api.apiKey()))}"><td class="number">${api.apiKey()}</td><th scope="row"><a href="${api.file()}" data-versions="${versions.get(api.name())}">${api.name()}</a></th><td>${api.first().versions().toString()}@if(api.first().latestVersionUnstable()) <span class="tag">latest unstable</span>@endif</td><td>${api.first().flexible().toString()}</td><td>${String.join(", ", api.first().listeners())}</td></tr>
@endfor
</tbody>
</table>
</div>
@endif
@if(!page.retired().isEmpty())
<p class="quiet">Retired API keys, with no supported versions: @for(var api : gg.jte.support.ForSupport.of(page.retired()))${api.get().apiKey()} ${api.get().name()}${api.isLast() ? "." : ", "}@endfor</p>
@endif
@if(!page.others().isEmpty())
<div class="scroll" role="region" aria-labelledby="others" tabindex="0">
<table class="list">
<caption id="others">${custom && page.apis().isEmpty() ? "Messages" : own.isEmpty() ? "Other messages" : "Other Kafka messages"}</caption>
<thead><tr><th scope="col">Name</th><th scope="col">Kind</th><th scope="col">Versions</th><th scope="col">Flexible</th></tr></thead>
<tbody class="messages">
@for(var other : page.others())
<tr class="entry"><th scope="row"><a href="${other.file()}" data-versions="${versions.get(other.name())}">${other.name()}</a></th><td>${other.first().type().kafkaName()}</td><td>${other.first().versions().toString()}</td><td>${other.first().flexible().toString()}</td></tr>
@endfor
</tbody>
</table>
</div>
@endif
`)
