@import dev.wirecord.explorer.findings.Finding
@import dev.wirecord.explorer.timeline.TimelineFindings
@param TimelineFindings findings
@param Finding finding
<li>
<p><b>${finding.message()}</b></p>
<p>${finding.advice()}</p>
<p class="evidence"><span class="quiet">${findings.when(finding)}</span>@if(finding.tally().hasEvents()) <a href="#summary-events">Connection events</a>@endif@for(var row : findings.rows(finding)) <a href="#${row.number()}">#${row.number()} ${row.api()}</a>@endfor</p>
<p><code>${findings.diagnosis().command().of(finding)}</code></p>
</li>
