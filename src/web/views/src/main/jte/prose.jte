@import dev.wirecord.explorer.facts.Kip
@param String text
@for(var piece : Kip.pieces(text))@if(piece.address().isEmpty())${piece.text()}@else<a href="${piece.address()}">${piece.text()}</a>@endif@endfor