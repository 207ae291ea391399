@import dev.wirecord.explorer.site.MessageView
@import gg.jte.support.ForSupport
@param MessageView message
@param String form = null
!{var id = message.id();}
!{var anchors = message.anchors();}
<section class="message@if(message.isLong()) long@endif@if(message.size() > 1 << 20) far@endif" id="${id}" aria-labelledby="${id}-heading" data-schema="${message.schemaOf()}">
<header>
<h2 id="${id}-heading">${message.heading()}</h2>
<p class="title">${message.title()}</p>
</header>
@if(!message.faults().isEmpty())
<div class="failure" role="alert">
<p><strong>Decoding stopped at an error.</strong> Everything before it is shown.</p>
<ul>
@for(var fault : message.faults())
<li>@if(fault.cell() == null)${fault.text()}@else<a href="#${fault.cell()}">${fault.text()}</a>@endif</li>
@endfor
</ul>
</div>
@endif
<a class="skip" href="#${id}-tree">Skip the bytes</a>
<div class="panes">
<div class="bytes">
<h3 class="hidden" id="${id}-bytes">Byte layout</h3>
<div class="grid" role="grid" aria-labelledby="${id}-bytes" aria-readonly="true">
<div role="row" class="columns"><span role="columnheader" class="corner"><span class="hidden">offset</span></span>@for(int i = 0; i < 16; i++)<span role="columnheader">${"0123456789ABCDEF".substring(i, i + 1)}</span>@endfor</div>
!{int next = 0;}
@for(var row : message.rows())
@if(row.offset() > next)
<div class="left-out">${message.omitted(row.offset() - next)}</div>
@endif
!{next = row.offset() + row.cells().size();}
<div role="row"><span role="rowheader">${row.label()}</span>@for(var cell : ForSupport.of(row.cells()))@if(cell.getIndex() == 8)<span class="half"><span role="rowheader" aria-hidden="true"> ${row.halfLabel()}</span>@endif <span role="gridcell" class="${cell.get().styles()}" id="${cell.get().id()}">${cell.get().hex()}</span>@endfor@if(row.cells().size() > 8)</span>@endif@for(int i = row.cells().size(); i < 16; i++)<i></i>@endfor<span class="ascii" aria-hidden="true"> |${row.text()}|</span></div>
@endfor
@if(next < message.size())
<div class="left-out">${message.omitted(message.size() - next)}</div>
@endif
</div>
<aside class="inspector" aria-label="${message.heading()}: selected part" hidden>
<p class="hint">Point at a byte, a row or a line of the schema: this panel describes it and its encoding. Arrow keys move, Enter pins, Escape unpins.</p>
<div class="detail" role="status"></div>
</aside>
</div>
<div class="fields">
<h3 class="hidden" id="${id}-fields">Object tree</h3>
<div class="tree code" role="tree" id="${id}-tree" aria-labelledby="${id}-fields" tabindex="-1">
@for(var row : message.tree())
<div role="treeitem" id="${anchors.take(row.field())}" aria-level="${row.level()}" class="${row.section()}@if(row.failed()) failed@endif" data-part="${row.part()}" data-bytes="${row.offset()}-${row.end()}" data-field="${row.field().isEmpty() ? null : row.field()}" data-value="${row.wholeValue()}" data-hex="${row.hex()}"><span class="name"><i aria-hidden="true">${row.branch()}</i><b>${row.name()}</b></span> <span class="cells"><span class="type">${row.type()}</span> <span class="value">${row.value()}</span> <span class="place">${row.place()}</span> <span class="note">@if(row.pages() == null)${row.note()}@else@template.pages(pages = row.pages(), form = form)@endif</span></span></div>
@endfor
</div>
@if(!message.schema().isEmpty())
<h3 id="${id}-schema">Schema</h3>
<p class="quiet">In Kafka's message schema format, JSON with comments. Fields that version ${message.version()} lacks are struck out.</p>
<div class="schema code" role="list" aria-labelledby="${id}-schema">
@for(var row : message.schema())
<div role="listitem" id="${anchors.take(row.field())}" class="d${row.depth()}@if(row.comment()) comment@endif@if(row.absent()) absent@endif" data-field="${row.field().isEmpty() ? null : row.field()}">@template.prose(text = row.text())@if(row.absent() && row.first()) <span class="tag">not in v${message.version()}</span>@endif</div>
@endfor
</div>
@endif
</div>
</div>
<details class="reasons">
<summary>How each part is encoded</summary>
<ol>
@for(var part : ForSupport.of(message.parts()))
<li id="${id}-part-${part.getIndex()}"><p class="what"><b>${part.get().name()}</b> <code>${part.get().type()}</code></p>
@if(!part.get().path().isEmpty())<p class="path">${part.get().path()}</p>@endif
@if(!part.get().note().isEmpty())<p class="about">@template.prose(text = part.get().note())</p>@endif
@if(!part.get().reasons().isEmpty())<ul class="why">@for(var reason : part.get().reasons())<li>${reason}</li>@endfor</ul>@endif
</li>
@endfor
</ol>
</details>
</section>
