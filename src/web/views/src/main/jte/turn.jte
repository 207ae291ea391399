@param int page
@param String form
<button class="turn" form="${form}" name="page" value="${page}" formnovalidate aria-label="Page ${page}">${page}</button>