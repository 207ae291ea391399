set -e
mvn clean verify -Dlock.mode=check
if [ "$(git rev-parse --is-shallow-repository)" = true ]; then
    echo "The wire lock cannot be compared in a shallow clone. Fetch the whole history." >&2
    exit 1
fi
base=$(git merge-base origin/main HEAD)
if [ "$base" = "$(git rev-parse HEAD)" ]; then
    # On main, compare with the commit before the push.
    base=$(git rev-parse -q --verify "$BEFORE_PUSH^{commit}" || git rev-parse -q --verify HEAD^ || echo HEAD)
fi
if ! git ls-tree -r --name-only "$base" | grep -q 'wire.lock$'; then
    echo "This is the first wire lock, so there is nothing to compare with."
elif ! git log --format=%B "$base"..HEAD | grep -q '^Wire-Lock-Override:'; then
    trap 'git checkout -q HEAD -- "*wire.lock"' EXIT
    git checkout -q "$base" -- '*wire.lock'
    mvn clean compile -Dlock.mode=compare || {
        echo "If you edited the lock on purpose, add 'Wire-Lock-Override: <reason>' to a commit message." >&2
        exit 1
    }
fi
