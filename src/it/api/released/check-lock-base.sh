set -e
fail() {
    echo "$1 If that is deliberate, add 'Wire-Lock-Override: <reason>' to a commit message." >&2
    exit 1
}
base=$(git rev-parse --verify "$BASE^{commit}")
git log --format=%B "$base"..HEAD | grep -q '^Wire-Lock-Override:' && base=HEAD
deleted=$(git diff --name-only --no-renames --diff-filter=D "$base" HEAD -- '*wire.lock')
test -z "$deleted" || fail "$deleted was deleted or moved."
git ls-files '*wire.lock' | while read -r lock; do
    git show "$base:$lock" > "$lock.base" 2>/dev/null || echo "$lock is new."
done
log=$(mktemp)
{ mvn clean verify "-Dlock.mode=check" "-Dlock.base=wire.lock.base" 2>&1 || touch "$log.failed"; } | tee "$log"
test ! -e "$log.failed"
! grep -q LockBaseUnlocked "$log" || fail "A locked version or message is gone."
