set -efu
IFS='
'
fail() { echo "$1" >&2; exit 1; }
base=$(git rev-parse -q --verify "$BASE^{commit}") ||
    fail "BASE $BASE is not in this clone. Fetch the whole history, or undo the forced push."
case $(git rev-parse --symbolic-full-name "$BASE") in refs/heads/* | refs/remotes/*)
    base=$(git merge-base "$base" HEAD) || fail "$BASE has no merge base. Fetch the whole history."
esac
git log --format=%B --cherry-pick --right-only "$base...HEAD" | grep -q '^Wire-Lock-Override:' && base=HEAD
git diff --exit-code --name-only --no-renames --diff-filter=D "$base" HEAD -- ':/*wire.lock' "$@" ||
    fail "To delete or move a lock, add 'Wire-Lock-Override: <reason>' to a commit message."
git status --porcelain -uall -- '*wire.lock' "$@" | grep . && fail "Commit these locks first."

locks=$(git -c core.quotePath=false ls-files -- '*wire.lock' "$@")
remove_files() { for lock in $locks; do rm -f "$lock.base" "$lock.base.checked"; done; }
trap remove_files EXIT
trap 'exit 1' HUP INT TERM
remove_files
for lock in $locks; do
    # A new lock gets an empty base.
    entry=$(git ls-tree "$base" -- "$lock")
    if [ -n "$entry" ]; then git show "$base:./$lock"; fi > "$lock.base"
done
mvn clean verify "-Dlock.mode=strict" "-Dlock.base=wire.lock.base"
for lock in $locks; do
    test -e "$lock.base.checked" || fail "No compilation checked all of $lock. Check its module's compiler arguments."
    echo "Checked $lock."
done
